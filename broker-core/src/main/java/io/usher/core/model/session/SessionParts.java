package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import java.util.Optional;

/**
 * The components of a {@link Session}, from which digests are computed.
 *
 * @param changed position of the latest change
 */
public record SessionParts(
        SessionId id,
        SessionSubject subject,
        Seat seat,
        Grant grant,
        SessionStatus status,
        LogPosition changed,
        @AddedLater(level = 4) Optional<TrackedLaunches> launches) {

    /** The parts of a session without launches. */
    public SessionParts(
            SessionId id, SessionSubject subject, Seat seat, Grant grant, SessionStatus status, LogPosition changed) {
        this(id, subject, seat, grant, status, changed, Optional.empty());
    }
}
