package io.usher.core.model.session;

import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.StoredName;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * A place in the queue for a resource. The first places of all users come before their second ones, and so on; among
 * those, the order is that of arrival.
 *
 * @param turn number of the user's other places when this one was taken, without those that ended since and brought no
 *     session; from 0
 * @param request the request that asked for it
 */
public record QueueEntry(
        QueueEntryId id,
        @StoredName("wish") SessionRequest sessionRequest,
        int turn,
        QueueTimes times,
        Optional<RequestId> request)
        implements Comparable<QueueEntry> {

    private static final Comparator<QueueEntry> FIRST_PLACES_FIRST =
            Comparator.comparingInt(QueueEntry::turn).thenComparing(QueueEntry::id);

    public UserName user() {
        return sessionRequest.user();
    }

    public ResourceId resource() {
        return sessionRequest.resource();
    }

    /** The client has confirmed that it still waits. */
    public QueueEntry renewed(LogTime now) {
        QueueTimes renewed = new QueueTimes(times.since(), times.deadline(), now.plus(QueueTimes.LEASE));
        return new QueueEntry(id, sessionRequest, turn, renewed, request);
    }

    /**
     * The user has repeated the request, and may wait for the given time from now on.
     *
     * @param latest for the same user and resource, maybe from another client
     */
    public QueueEntry prolonged(LogTime now, Duration wait, SessionRequest latest) {
        QueueTimes longer = new QueueTimes(times.since(), now.plus(wait), now.plus(QueueTimes.LEASE));
        return new QueueEntry(id, latest, turn, longer, request);
    }

    /** Moves up after this number of the user's earlier places ended without a session. */
    public QueueEntry movedUp(int places) {
        // Places that were taken under another name of the user did not count for the turn.
        return new QueueEntry(id, sessionRequest, Math.max(0, turn - places), times, request);
    }

    @Override
    public int compareTo(QueueEntry other) {
        return FIRST_PLACES_FIRST.compare(this, other);
    }
}
