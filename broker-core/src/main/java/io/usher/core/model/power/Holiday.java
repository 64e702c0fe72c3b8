package io.usher.core.model.power;

import io.usher.core.model.Digits;
import io.usher.core.model.LogTime;
import java.util.List;

/**
 * A day on which no scheduled minimum begins.
 *
 * @param value such as {@code 2027-01-01}, from the year 1970 on
 */
public record Holiday(String value) {

    private static final int FIRST_YEAR = 1970;
    private static final int LENGTH = "2027-01-01".length();
    private static final long MILLIS_OF_DAY = 86_400_000;
    private static final List<Integer> DAYS_OF_MONTHS = List.of(31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31);

    public Holiday {
        epochDay(value);
    }

    boolean isDaysBefore(int days, LogTime localTime) {
        return localTime.epochMillis() / MILLIS_OF_DAY == epochDay(value) + days;
    }

    private static long epochDay(String date) {
        boolean isShaped = date.length() == LENGTH && date.charAt(4) == '-' && date.charAt(7) == '-';
        int year = isShaped ? Digits.number(date.substring(0, 4), 10, 4) : -1;
        int month = isShaped ? Digits.number(date.substring(5, 7), 10, 2) : -1;
        int day = isShaped ? Digits.number(date.substring(8), 10, 2) : -1;
        if (year < FIRST_YEAR || month < 1 || month > DAYS_OF_MONTHS.size() || day < 1 || day > days(year, month)) {
            throw new IllegalArgumentException("a holiday must be a date such as 2027-01-01, found '" + date + "'");
        }
        long days = 365L * (year - FIRST_YEAR) + leapYears(year - 1) - leapYears(FIRST_YEAR - 1) + day - 1;
        for (int earlier = 1; earlier < month; earlier++) {
            days += days(year, earlier);
        }
        return days;
    }

    private static int days(int year, int month) {
        return DAYS_OF_MONTHS.get(month - 1) + (month == 2 ? leapYears(year) - leapYears(year - 1) : 0);
    }

    private static int leapYears(int upToYear) {
        return upToYear / 4 - upToYear / 100 + upToYear / 400;
    }

    @Override
    public String toString() {
        return value;
    }
}
