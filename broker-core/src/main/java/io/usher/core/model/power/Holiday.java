package io.usher.core.model.power;

import io.usher.core.model.Digits;
import io.usher.core.model.LogTime;
import java.util.List;

/**
 * Days on which no scheduled minimum begins.
 *
 * @param value a date from 1970 on, such as {@code 2027-05-06}; month and day of every year, such as {@code 12-25}; or
 *     an inclusive range of either, such as {@code 12-24..01-01}
 */
public record Holiday(String value) {

    private static final String TO = "..";
    private static final int FIRST_YEAR = 1970;
    private static final int LEAP_YEAR = 2000;
    private static final int LENGTH = "2027-01-01".length();
    private static final int YEARLY_LENGTH = "12-25".length();
    private static final long MILLIS_OF_DAY = 86_400_000;
    private static final List<Integer> DAYS_OF_MONTHS = List.of(31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31);

    // Dates are compared as the numbers YYYYMMDD, and yearly ones as MMDD.
    private static final int YEAR = 10_000;
    private static final int MONTH = 100;

    public Holiday {
        int first = first(value);
        int last = last(value);
        if (first < 0 || last < 0 || (first < YEAR) != (last < YEAR)) {
            throw new IllegalArgumentException("a holiday must be a date such as 2027-05-06, a yearly month and day"
                    + " such as 12-25, or a range of either such as 12-24..01-01, found '" + value + "'");
        }
        if (first >= YEAR && last < first) {
            throw new IllegalArgumentException("a holiday must not end before it begins, found '" + value + "'");
        }
    }

    boolean isDaysBefore(int days, LogTime localTime) {
        int first = first(value);
        int last = last(value);
        long date = dateOf(localTime.epochMillis() / MILLIS_OF_DAY - days);
        long day = first < YEAR ? date % YEAR : date;
        return first <= last ? (day >= first && day <= last) : (day >= first || day <= last);
    }

    private static int first(String range) {
        int to = range.indexOf(TO);
        return number(to < 0 ? range : range.substring(0, to));
    }

    private static int last(String range) {
        int to = range.indexOf(TO);
        return number(to < 0 ? range : range.substring(to + TO.length()));
    }

    /** Negative for a text that is not a date. */
    private static int number(String date) {
        if (date.length() == YEARLY_LENGTH) {
            return number(LEAP_YEAR + "-" + date) % YEAR;
        }
        boolean isShaped = date.length() == LENGTH && date.charAt(4) == '-' && date.charAt(7) == '-';
        int year = isShaped ? Digits.number(date.substring(0, 4), 10, 4) : -1;
        int month = isShaped ? Digits.number(date.substring(5, 7), 10, 2) : -1;
        int day = isShaped ? Digits.number(date.substring(8), 10, 2) : -1;
        if (year < FIRST_YEAR || month < 1 || month > DAYS_OF_MONTHS.size() || day < 1 || day > days(year, month)) {
            return -1;
        }
        return year * YEAR + month * MONTH + day;
    }

    private static long dateOf(long epochDay) {
        int year = FIRST_YEAR + (int) Math.floorDiv(epochDay, 366);
        long day = epochDay - 365L * (year - FIRST_YEAR) - leapYears(year - 1) + leapYears(FIRST_YEAR - 1);
        int month = 1;
        while (day >= days(year, month)) {
            day -= days(year, month);
            year += month / DAYS_OF_MONTHS.size();
            month = month % DAYS_OF_MONTHS.size() + 1;
        }
        return (long) year * YEAR + (long) month * MONTH + day + 1;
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
