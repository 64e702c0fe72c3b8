package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import java.util.List;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Loses whatever Ratis sends to a broker or from it, until it ends. */
final class Isolation {

    /** What Ratis runs first when something comes in. */
    private static final List<String> RECEIVED = List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote");

    private volatile boolean over;

    Isolation(BrokerId alone) {
        for (String place : RECEIVED) {
            CodeInjectionForTesting.put(place, (local, remote, arguments) -> {
                boolean isLost = alone.value().equals(String.valueOf(local))
                        || alone.value().equals(String.valueOf(remote));
                if (isLost && !over) {
                    throw new Interruption.Lost();
                }
                return false;
            });
        }
    }

    void end() {
        over = true;
    }
}
