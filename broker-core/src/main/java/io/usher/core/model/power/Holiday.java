package io.usher.core.model.power;

import io.usher.core.model.DateRange;
import io.usher.core.model.LogTime;

/**
 * Days on which no scheduled minimum begins.
 *
 * @param value a date from 1970 on, such as {@code 2027-05-06}; month and day of every year, such as {@code 12-25}; or
 *     an inclusive range of either, such as {@code 12-24..01-01}
 */
public record Holiday(String value) {

    private static final long MILLIS_OF_DAY = 86_400_000;

    public Holiday {
        var _ = dates(value);
    }

    boolean isDaysBefore(int days, LogTime localTime) {
        return dates(value).contains(localTime.epochMillis() / MILLIS_OF_DAY - days);
    }

    private static DateRange dates(String value) {
        return DateRange.parse("a holiday", value);
    }

    @Override
    public String toString() {
        return value;
    }
}
