package io.usher.core.state;

import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The queries of {@link BrokerView} on the queue. */
public interface QueueView {

    /** See {@link BrokerView#stored()}. */
    State stored();

    /** Live view of the places in queues. */
    default Collection<QueueEntry> queueEntries() {
        return stored().waiting.all();
    }

    /** A place in the queue. */
    Optional<QueueEntry> queueEntry(QueueEntryId id);

    /** The result of a place that ended recently. */
    default Optional<EndedWait> endedWait(QueueEntryId id) {
        return stored().waiting.ended(id);
    }

    /** Live view of the queue of a pool, in order. */
    default Collection<QueueEntry> queueOf(PoolId pool) {
        return stored().waiting.in(pool);
    }

    /** Places of a user. */
    List<QueueEntry> queueEntriesOf(UserName user);

    /** Places for a resource. */
    List<QueueEntry> queueEntriesFor(ResourceId resource);

    /** When the next place expires. */
    default Optional<LogTime> nextQueueEnd() {
        return stored().waiting.nextEnd();
    }

    /** Places that have expired at the given time, in order of expiry and id. */
    default List<QueueEntry> dueQueueEntries(LogTime time, int limit) {
        return stored().waiting.due(time, limit);
    }
}
