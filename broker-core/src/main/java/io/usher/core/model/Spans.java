package io.usher.core.model;

import java.time.Duration;

/** Durations as people write them. */
public final class Spans {
    private Spans() {}

    /** Such as {@code 500ms}, {@code 1m30s} or {@code -2h}; to the millisecond. */
    public static String text(Duration span) {
        // The days go first, since the most negative duration has no opposite.
        long days = span.dividedBy(Duration.ofDays(1));
        Duration rest = span.minusDays(days).abs();
        String text = unit(Math.abs(days), "d")
                + unit(rest.toHoursPart(), "h")
                + unit(rest.toMinutesPart(), "m")
                + unit(rest.toSecondsPart(), "s")
                + unit(rest.toMillisPart(), "ms");
        return text.isEmpty() ? "0s" : (span.isNegative() ? "-" : "") + text;
    }

    private static String unit(long count, String unit) {
        return count == 0 ? "" : count + unit;
    }
}
