package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Asks each broker in turn for a session, without a pause and without any retry. */
final class SteadyLoad {

    private SteadyLoad() {}

    interface Work {
        void run() throws Exception;
    }

    /** Fails if any call fails while the work is done. */
    static void during(BrokerConnections connections, List<String> brokers, Work work) throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Integer> load = new FutureTask<>(() -> {
            int calls = 0;
            while (!isOver.get()) {
                assertThat(assign(connections, brokers.get(calls++ % brokers.size())))
                        .isTrue();
            }
            return calls;
        });
        new Thread(load, "steady-load").start();
        try {
            work.run();
        } finally {
            isOver.set(true);
        }
        assertThat(load.get()).isGreaterThan(brokers.size());
    }

    static boolean assign(BrokerConnections connections, String broker) {
        return SessionServiceGrpc.newBlockingStub(connections.to(broker))
                .withDeadlineAfter(30, TimeUnit.SECONDS)
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .setResource("resources/desktop")
                        .setRequestId(UUID.randomUUID().toString())
                        .build())
                .hasAssignment();
    }
}
