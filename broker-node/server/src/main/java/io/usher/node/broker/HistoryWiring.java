package io.usher.node.broker;

import io.usher.node.api.call.Calls;
import io.usher.node.api.history.LoadHistoryGrpc;
import io.usher.node.replication.raft.Replication;

/** Connects the load history with its timer. */
final class HistoryWiring {
    private HistoryWiring() {}

    /** Begins to sample. Without a primary the state may be old, so the history has a gap instead. */
    static LoadHistoryGrpc serve(Calls calls, Replication replication, BrokerThreads threads) {
        LoadHistoryGrpc history = new LoadHistoryGrpc(calls);
        threads.repeat(LoadHistoryGrpc.TICK, () -> {
            if (replication.primary().isPresent() && !replication.isBelowFloor()) {
                history.sample(threads.disk());
            }
        });
        return history;
    }
}
