package io.usher.node.replication.ratisfixes;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a secondary is told the commit index without an entry. Ratis 3.3 tells it with the next entry or
 * heartbeat alone: after the last change a secondary's reads and watchers would wait for 300 ms. One thread writes, any
 * thread asks {@link #waitMillis}.
 *
 * <p>Reproduced by {@code PromptSecondaryTest}. Remove when Ratis sends a new commit index to idle followers without
 * waiting for the next heartbeat.
 */
final class CommitNotice {

    /** For so long after an entry the next one may come, and carry the commit index for free. */
    static final Duration DELAY = Duration.ofMillis(10);

    private volatile long dueNanos;
    private long announced = -1;

    CommitNotice(long nowNanos) {
        dueNanos = nowNanos;
    }

    void entriesSent(long nowNanos) {
        dueNanos = nowNanos + DELAY.toNanos();
    }

    /** Time that is left for the next entry, rounded up; 0 when it is over. */
    long waitMillis(long nowNanos) {
        long left = dueNanos - nowNanos;
        return left > 0 ? TimeUnit.NANOSECONDS.toMillis(left - 1) + 1 : 0;
    }

    /** Each index is told once: a notice that is lost is made up for by the next heartbeat. */
    boolean isDue(long nowNanos, long committed, long knownToSecondary) {
        return committed > Math.max(announced, knownToSecondary) && waitMillis(nowNanos) == 0;
    }

    void announced(long committed) {
        announced = committed;
    }
}
