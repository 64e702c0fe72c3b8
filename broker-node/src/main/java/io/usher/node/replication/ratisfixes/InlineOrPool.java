package io.usher.node.replication.ratisfixes;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ThreadFactoryBuilder;

/**
 * Runs the events of one gRPC call in their order: on the thread of the connection, or in a pool where they may wait.
 * gRPC reports one event at a time.
 */
final class InlineOrPool {

    private static final Executor POOL = Executors.newCachedThreadPool(new ThreadFactoryBuilder()
            .setNameFormat("raft-call-%d")
            .setDaemon(true)
            .build());

    private final Executor sequence;
    private final AtomicInteger inPool = new AtomicInteger();

    InlineOrPool() {
        this(POOL);
    }

    InlineOrPool(Executor pool) {
        this.sequence = MoreExecutors.newSequentialExecutor(pool);
    }

    /** @param mayWait whether the event may wait for a disk, a connection or another thread */
    void run(boolean mayWait, Runnable event) {
        if (!mayWait && inPool.get() == 0) {
            event.run();
            return;
        }
        inPool.incrementAndGet();
        sequence.execute(() -> {
            try {
                event.run();
            } finally {
                inPool.decrementAndGet();
            }
        });
    }
}
