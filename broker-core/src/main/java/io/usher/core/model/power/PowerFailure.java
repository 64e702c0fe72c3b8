package io.usher.core.model.power;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.Spans;
import io.usher.core.model.broker.FeatureLevel;
import java.time.Duration;

/**
 * The latest failed action on a machine.
 *
 * @param reason for people, at most 512 characters
 * @param count failures of this action in a row, from 1
 */
public record PowerFailure(PowerAction action, String reason, LogTime time, int count) {

    /** Longest reason in characters. */
    public static final int MAX_REASON = 512;

    /** How the reason begins if the machine was started, but its agent stayed silent. */
    public static final String NOT_REGISTERED = "the host did not register";

    /** The reason if a driver has found that a clone is gone. */
    public static final String GONE = "the machine no longer exists";

    static final int MAX_COUNT = 1_000_000;

    private static final int MAX_DOUBLINGS = 6;

    /** A timeout as a reason states it. */
    public static String within(Duration timeout, FeatureLevel level) {
        return " within "
                + (level.covers(FeatureLevel.PLAIN_POWER_CAUSES) ? Spans.text(timeout) : timeout.toSeconds() + " s");
    }

    public PowerFailure {
        Identifier.requireText("reason", reason, MAX_REASON);
        Range.require("number of failures", count, 1, MAX_COUNT);
    }

    /** Until when the brokers do not repeat the action: 2 minutes, doubled with each failure up to 64. */
    public LogTime pauseEnds() {
        return time.plus(Duration.ofMinutes(1L << Math.min(count, MAX_DOUBLINGS)));
    }

    /** The end of the pause if this had been the first failure. */
    public LogTime shortestPauseEnds() {
        return new PowerFailure(action, reason, time, 1).pauseEnds();
    }
}
