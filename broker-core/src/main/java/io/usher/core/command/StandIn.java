package io.usher.core.command;

import io.usher.core.model.broker.BrokerId;
import java.time.Duration;

/**
 * Gives the vote of a missing broker to a standby; the missing one is a standby from then on. Proposed by the primary,
 * which then changes the group accordingly; a later primary continues where it stopped.
 *
 * @param missing a voter that does not answer, or does not keep up
 * @param standby the broker that gets the vote
 * @param silence how long the voter has been missing, 0 to 100 years
 */
public record StandIn(BrokerId missing, BrokerId standby, Duration silence) implements Command {

    private static final Duration MAX_SILENCE = Duration.ofDays(36_525);

    /** Refuses values that would otherwise fail only when the command is executed. */
    public StandIn {
        if (missing.equals(standby)) {
            throw new IllegalArgumentException("broker " + missing + " cannot stand in for itself");
        }
        if (silence.isNegative() || silence.compareTo(MAX_SILENCE) > 0) {
            throw new IllegalArgumentException("silence must be 0 to " + MAX_SILENCE + ", found " + silence);
        }
    }

    /**
     * A repetition is refused, since the missing broker is a standby by then; the primary reads the result from the
     * state.
     */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
