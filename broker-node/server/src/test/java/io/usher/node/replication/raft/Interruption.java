package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Loses whatever is sent to a newcomer from a change of its group on, until it is closed. */
final class Interruption implements AutoCloseable {

    /** What Ratis runs first when a leader sends something. */
    private static final String RECEIVED = "RaftServerImpl.appendEntries";

    private static final int REQUEST = 1;

    private final BrokerId joiner;
    private final int heard;
    private long lastChange;
    private int changes;
    private boolean closed;

    /** @param heard how many changes arrive before the first that is lost */
    Interruption(BrokerId joiner, int heard) {
        this.joiner = joiner;
        this.heard = heard;
        CodeInjectionForTesting.put(RECEIVED, (local, remote, arguments) -> {
            if (joiner.value().equals(local.toString())) {
                receive((AppendEntriesRequestProto) arguments[REQUEST]);
            }
            return false;
        });
    }

    private synchronized void receive(AppendEntriesRequestProto request) {
        request.getEntriesList().stream()
                .filter(entry -> entry.hasConfigurationEntry() && entry.getIndex() > lastChange)
                .filter(entry -> entry.getConfigurationEntry().getPeersList().stream()
                        .anyMatch(peer -> peer.getId().toStringUtf8().equals(joiner.value())))
                .forEach(entry -> {
                    lastChange = entry.getIndex();
                    changes++;
                });
        if (began() && !closed) {
            throw new Lost();
        }
    }

    synchronized boolean began() {
        return changes > heard;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    static final class Lost extends RuntimeException {
        private static final long serialVersionUID = 1;

        Lost() {
            super("lost on the way", null, false, false);
        }
    }
}
