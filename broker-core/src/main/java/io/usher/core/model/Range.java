package io.usher.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Checks bounds; its messages name the expected and the actual value. */
public final class Range {

    private Range() {}

    public static void require(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max + ", found " + value);
        }
    }

    /**
     * Also requires whole milliseconds: the log stores no fractions, and cutting one off must not push a value out of
     * bounds.
     */
    public static void require(String what, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(
                    what + " must be " + Spans.text(min) + " to " + Spans.text(max) + ", found " + Spans.text(value));
        }
        if (!value.truncatedTo(ChronoUnit.MILLIS).equals(value)) {
            throw new IllegalArgumentException(what + " must be whole milliseconds");
        }
    }
}
