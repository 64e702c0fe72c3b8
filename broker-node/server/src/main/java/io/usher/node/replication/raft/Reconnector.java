package io.usher.node.replication.raft;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Reopens the connections to the other brokers while the site has no primary. A failed connection increases the pause
 * before its next attempt, up to two minutes; a primary resets the pause of its own connections, but brokers that
 * return after a long partition have no primary and could not elect one before.
 *
 * <p>{@code ReconnectorTest} checks only this logic, and does not reproduce the defect. Remove when a Ratis candidate
 * resets the backoff of its connections before it asks for votes.
 */
final class Reconnector {

    /** Longer than an election takes when the brokers do reach each other. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** On a slow link or a busy machine, the handshakes of new connections would leave an election no time. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(4);

    private final BooleanSupplier hasPrimary;
    private final Runnable reconnect;
    private final LongSupplier nanoTime;
    private long lastGood;
    private long timeout = TIMEOUT.toNanos();

    /** @param reconnect reopens all connections */
    Reconnector(BooleanSupplier hasPrimary, Runnable reconnect, LongSupplier nanoTime) {
        this.hasPrimary = hasPrimary;
        this.reconnect = reconnect;
        this.nanoTime = nanoTime;
        this.lastGood = nanoTime.getAsLong();
    }

    /** Called several times a second, by one thread at a time. */
    void tick() {
        long now = nanoTime.getAsLong();
        if (hasPrimary.getAsBoolean()) {
            lastGood = now;
            timeout = TIMEOUT.toNanos();
        } else if (now - lastGood >= timeout) {
            lastGood = now;
            timeout = Math.min(2 * timeout, MAX_TIMEOUT.toNanos());
            reconnect.run();
        }
    }
}
