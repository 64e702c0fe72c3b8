package io.usher.node.agent;

import java.time.Duration;
import java.util.Random;

/**
 * Exponential backoff with jitter between connection attempts, so that agents do not all reconnect at once. A broker
 * that answers but cannot serve may be overloaded, and thousands of agents retrying after a fixed delay would keep it
 * so.
 *
 * <p>A previously registered agent reconnects quickly, however long the brokers were down: otherwise they declare its
 * host lost and assign its users elsewhere. Its attempts cost the brokers less than its pings did.
 */
final class Backoff {
    /** After this time with a broker, the agent counts the brokers as able to serve. */
    private static final Duration STEADY = Duration.ofSeconds(10);

    private static final long FIRST_MILLIS = 50;
    private static final long LAST_MILLIS = 2000;
    private static final long LAST_MILLIS_WHEN_BUSY = 30_000;
    private static final long LAST_MILLIS_WHEN_MISSED = 5000;
    private static final int MAXIMUM_DOUBLINGS = 10;
    private static final int MAXIMUM_TIMEOUT_DOUBLINGS = 3;
    /**
     * A broker that is not overloaded answers a registration within the default time, if only to say that there is no
     * primary.
     */
    private static final int MAXIMUM_TIMEOUT_DOUBLINGS_WHEN_MISSED = 1;

    private final Random chance;
    private int gone;
    private int busy;
    private boolean isMissed;

    Backoff(Random chance) {
        this.chance = chance;
    }

    /** Returns the pause after a broker could not be reached: half to all of 50 ms, 100 ms, and so on up to 2 s. */
    Duration afterGone() {
        return next(gone++, LAST_MILLIS);
    }

    /**
     * Returns the pause after a broker could not serve: the same, but up to 30 s, or 5 s for an agent that was
     * registered before.
     */
    Duration afterBusy() {
        return next(busy++, isMissed ? LAST_MILLIS_WHEN_MISSED : LAST_MILLIS_WHEN_BUSY);
    }

    private Duration next(int failures, long last) {
        long full = Math.min(last, FIRST_MILLIS << Math.min(failures, MAXIMUM_DOUBLINGS));
        return Duration.ofMillis(full / 2 + chance.nextLong(full / 2 + 1));
    }

    /**
     * Returns how long to wait for a broker that does not answer: the default time, and up to eight times that after
     * brokers were overloaded, or twice that for an agent that was registered before.
     */
    Duration timeout(Duration base) {
        int max = isMissed ? MAXIMUM_TIMEOUT_DOUBLINGS_WHEN_MISSED : MAXIMUM_TIMEOUT_DOUBLINGS;
        return base.multipliedBy(1L << Math.min(busy, max));
    }

    /**
     * Records how long a broker has answered since the agent registered. Called while it does, since the next silence
     * must be noticed within the lease.
     */
    void servedFor(Duration time) {
        if (time.compareTo(STEADY) >= 0) {
            gone = 0;
            busy = 0;
            isMissed = true;
        }
    }
}
