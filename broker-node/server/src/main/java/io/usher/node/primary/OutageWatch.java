package io.usher.node.primary;

import io.usher.node.process.NanoClock;
import java.time.Duration;

/**
 * Estimates whether agents may still be returning from a time in which the site had no primary, as this broker saw it.
 * After an ordinary failover all agents are heard within seconds. After an outage each comes when its next attempt is
 * due, at a broker that may be dead, and serving thousands at once takes time. Thread-safe.
 */
final class OutageWatch {

    /** Agents that found no primary for longer than this come back one by one. */
    static final Duration FAILOVER = Duration.ofSeconds(5);

    /**
     * How long all agents take to come back. An agent that was served before asks a broker every few seconds; one that
     * has just started waits up to 30 s between two attempts.
     */
    static final Duration RETURN = Duration.ofMinutes(1);

    /** The upper limit while agents still arrive one after the other, because the brokers are overloaded. */
    static final Duration LONGEST_RETURN = Duration.ofMinutes(5);

    /** When no agent has returned for this long, no more are expected. */
    static final Duration LAST_CAME = Duration.ofSeconds(10);

    private final NanoClock clock;
    private long led;
    private long over;
    private long cameBack;

    /** Begins with the process and assumes an outage before it: all brokers start again after one. */
    OutageWatch(NanoClock clock) {
        this.clock = clock;
        this.over = clock.nanoTime();
        this.cameBack = over;
        this.led = over - FAILOVER.toNanos() - 1;
    }

    /**
     * Called several times a second, on every broker.
     *
     * @param isLed whether the site has a primary
     */
    synchronized void saw(boolean isLed) {
        if (!isLed) {
            return;
        }
        long now = clock.nanoTime();
        if (isOutage(now)) {
            over = now;
            cameBack = now;
        }
        led = now;
    }

    /** An agent of a former primary was heard. */
    synchronized void cameBack() {
        cameBack = clock.nanoTime();
    }

    /** Whether hosts that were not heard yet may well be alive. */
    synchronized boolean isAnybodyOnTheWay() {
        long now = clock.nanoTime();
        return isOutage(now)
                || now - over < RETURN.toNanos()
                || (now - over < LONGEST_RETURN.toNanos() && now - cameBack < LAST_CAME.toNanos());
    }

    /** Also when there was no tick for so long: then this process was suspended, and maybe all others. */
    private boolean isOutage(long now) {
        return now - led > FAILOVER.toNanos();
    }
}
