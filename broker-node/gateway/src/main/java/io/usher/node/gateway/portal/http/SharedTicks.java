package io.usher.node.gateway.portal.http;

import java.time.Duration;

/**
 * Makes the timers of all connections fire together. Their calls then share packets and the brokers' confirmation of
 * the primary, which cost more than a call itself.
 */
public final class SharedTicks {

    private static final long TICK_NANOS = Duration.ofMillis(500).toNanos();

    private SharedTicks() {}

    /** Returns the first delay of a timer with a fixed rate: its period, less half a second at most. */
    public static Duration firstDelay(Duration period) {
        long tick = Math.min(period.toNanos(), TICK_NANOS);
        return period.minusNanos(Math.floorMod(System.nanoTime() + period.toNanos(), tick));
    }
}
