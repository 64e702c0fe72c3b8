package io.usher.node.replication.ratisfixes;

import java.time.Duration;

/**
 * Notices that the connection for log entries is dead although the other broker answers heartbeats, which have a
 * connection of their own. Ratis 3.3 would repeat the entries over the dead connection until TCP gives it up, after a
 * quarter of an hour. Not thread-safe.
 *
 * <p>Reproduced by {@code DeadConnectionTest}. Remove when Ratis replaces a connection on which append requests stay
 * unanswered, even while heartbeats succeed.
 */
final class AppendStall {

    /** An answer takes the time of a round trip and of a disk write. */
    static final Duration LIMIT = Duration.ofSeconds(2);

    /** Slower lines are treated as dead. Ratis would forget the largest request, of 4 MB, after 60 s. */
    static final int MIN_BYTES_PER_SECOND = 80_000;

    private long since;
    private long confirmed;
    /** Doubles with each new connection that does not help: the disk of the other broker may be the cause. */
    private int timeoutFactor = 1;

    /**
     * Called at least once for each heartbeat.
     *
     * @param now as {@link System#nanoTime}
     * @param isWaiting whether the other broker answers heartbeats and an append request is unanswered
     * @param confirmed index up to which the other broker has confirmed the log
     * @param bytes of the latest append request
     * @return whether to open a new connection at this moment
     */
    boolean isDead(long now, boolean isWaiting, long confirmed, int bytes) {
        if (confirmed != this.confirmed) {
            this.confirmed = confirmed;
            timeoutFactor = 1;
            since = now;
        }
        if (!isWaiting) {
            since = now;
            return false;
        }
        Duration transfer = Duration.ofMillis(1000L * bytes / MIN_BYTES_PER_SECOND);
        if (now - since < LIMIT.multipliedBy(timeoutFactor).plus(transfer).toNanos()) {
            return false;
        }
        since = now;
        timeoutFactor *= 2;
        return true;
    }
}
