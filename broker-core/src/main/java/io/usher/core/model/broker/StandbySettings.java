package io.usher.core.model.broker;

import io.usher.core.model.Range;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether a broker is a standby: one that keeps a full copy without a vote, serves no agents and is never the primary.
 *
 * @param standby whether it is to be one
 * @param standInAfter how long a voter must have been missing, 1 s to 1 day, until this standby gets its vote; empty
 *     for {@link #DEFAULT_TIMEOUT}
 */
public record StandbySettings(boolean standby, Optional<Duration> standInAfter) {

    /** Longer than the restart of a machine. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** The default: a broker with a vote. */
    public static final StandbySettings VOTES = new StandbySettings(false, Optional.empty());

    public StandbySettings {
        standInAfter.ifPresent(
                after -> Range.require("stand-in-after", after, Duration.ofSeconds(1), Duration.ofDays(1)));
    }

    /** The same settings with another value of standby. */
    public StandbySettings withStandby(boolean other) {
        return new StandbySettings(other, standInAfter);
    }

    /** How long a voter must have been missing. */
    public Duration timeout() {
        return standInAfter.orElse(DEFAULT_TIMEOUT);
    }
}
