package io.usher.node.api.mapping;

import io.usher.core.command.Answer.Queued;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import java.util.SortedMap;
import java.util.TreeMap;

/** Maps queue entries. */
public final class QueueMapping {

    private QueueMapping() {}

    /** Returns the queue position of every waiting user, from 1. Runs under the read lock: one pass over the queues. */
    public static SortedMap<QueueEntryId, Integer> positions(BrokerView view) {
        SortedMap<QueueEntryId, Integer> positions = new TreeMap<>();
        if (!view.queueEntries().isEmpty()) {
            view.pools().forEach(pool -> {
                int position = 0;
                for (QueueEntry entry : view.queueOf(pool.id())) {
                    positions.merge(entry.id(), ++position, Integer::min);
                }
            });
        }
        return positions;
    }

    /** Returns a queue entry that was cancelled meanwhile. */
    public static io.usher.proto.v1.QueueEntry ended(Queued queued) {
        return io.usher.proto.v1.QueueEntry.newBuilder()
                .setName(Names.of(queued.entry()))
                .setDeadline(Times.of(queued.deadline()))
                .build();
    }

    /** Returns a queue entry with its position. */
    public static io.usher.proto.v1.QueueEntry toProto(QueueEntry entry, int position) {
        return io.usher.proto.v1.QueueEntry.newBuilder()
                .setName(Names.of(entry.id()))
                .setUser(entry.user().value())
                .setResource(Names.of(entry.resource()))
                .setPosition(position)
                .setEnterTime(Times.of(entry.times().since()))
                .setDeadline(Times.of(entry.times().deadline()))
                .setClientName(entry.sessionRequest().client().name())
                .setClientAddress(entry.sessionRequest().client().address())
                .setTurn(entry.turn())
                .build();
    }
}
