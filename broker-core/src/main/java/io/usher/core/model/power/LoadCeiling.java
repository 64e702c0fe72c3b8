package io.usher.core.model.power;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.Load;
import io.usher.core.model.pool.Counters;
import java.time.Duration;
import java.util.Optional;

/** The load at which a pool that scales stops filling a host. */
public final class LoadCeiling {
    private static final int CEILING_PERMILLE = 900;

    /** Lower than the ceiling, so that a host near it does not flap. */
    private static final int RECOVERED_PERMILLE = 800;

    /** A boot or a logon keeps the processors busy for a while, which must not start another machine. */
    private static final Duration SUSTAINED = Duration.ofMinutes(1);

    private LoadCeiling() {}

    /** Since when a host has been overloaded, by the counters that its pool uses. */
    public static Optional<LogTime> overloadedSince(Load before, Load latest, Counters counters, LogTime now) {
        long permille = Math.max(
                counters.cpu() ? latest.cpuPermille() : 0, counters.memory() ? latest.memoryRatio() / 1_000 : 0);
        return permille >= CEILING_PERMILLE
                ? Optional.of(before.overloadedSince().orElse(now))
                : before.overloadedSince().filter(since -> permille >= RECOVERED_PERMILLE);
    }

    /** Whether the host has been overloaded for longer than a spike lasts. */
    public static boolean isSustained(Load load, LogTime now) {
        return load.overloadedSince()
                .filter(since -> !since.plus(SUSTAINED).isAfter(now))
                .isPresent();
    }
}
