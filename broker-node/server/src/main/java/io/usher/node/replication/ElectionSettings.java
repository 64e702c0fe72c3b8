package io.usher.node.replication;

import java.time.Duration;

/**
 * Election timeouts: how long a primary may be silent. After the minimum timeout the secondaries hold a pre-vote, and
 * the one with the longest log stands for election. If that fails, each stands after a random time between the two. The
 * heartbeat interval is half of the minimum.
 *
 * @param min 50 ms to 60 s
 * @param max longer than the least
 * @param first the least time until the first election after a start, from the least on
 */
public record ElectionSettings(Duration min, Duration max, Duration first) {

    /** Longer than it takes a primary to reach a broker that has just started. */
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    /**
     * Long enough for a loaded machine with two processors; half of it lost the primary there after four minutes at
     * full load. When the process of a primary has ended, a successor is elected without waiting for this time.
     */
    public static final ElectionSettings DEFAULTS =
            new ElectionSettings(Duration.ofMillis(600), Duration.ofMillis(1200));

    public ElectionSettings {
        Requirement.range("minimum election timeout", min, Duration.ofMillis(50), Duration.ofMinutes(1));
        Requirement.range("maximum election timeout", max, min.plusMillis(1), Duration.ofMinutes(2));
        Requirement.range("first election timeout", first, min, Duration.ofMinutes(2));
    }

    /** The first election after a start has the same timeout. */
    public ElectionSettings(Duration min, Duration max) {
        this(min, max, min);
    }

    /** The same for a broker that must first hear how its group has changed. */
    public ElectionSettings withLongTimeouts() {
        return new ElectionSettings(min, max, min.compareTo(LONG_TIMEOUT) > 0 ? min : LONG_TIMEOUT);
    }
}
