package io.usher.core.model;

import java.util.List;

/**
 * An inclusive range of days in the calendar, either once or in every year.
 *
 * @param first as the number YYYYMMDD, or MMDD for every year
 * @param last in the same form
 */
public record DateRange(int first, int last) {

    private static final String TO = "..";
    private static final int FIRST_YEAR = 1970;
    private static final int LEAP_YEAR = 2000;
    private static final int LENGTH = "2027-01-01".length();
    private static final int YEARLY_LENGTH = "12-25".length();
    private static final List<Integer> DAYS_OF_MONTHS = List.of(31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31);

    private static final int YEAR = 10_000;
    private static final int MONTH = 100;

    /**
     * Reads {@code 2027-05-06}, {@code 12-25}, or a range of either, such as {@code 12-24..01-01}.
     *
     * @param subject what the text is, for errors
     * @throws IllegalArgumentException when it has another form, or ends before it begins
     */
    public static DateRange parse(String subject, String text) {
        int to = text.indexOf(TO);
        int first = number(to < 0 ? text : text.substring(0, to));
        int last = number(to < 0 ? text : text.substring(to + TO.length()));
        if (first < 0 || last < 0 || (first < YEAR) != (last < YEAR)) {
            throw new IllegalArgumentException(subject + " must be a date such as 2027-05-06, a yearly month and day"
                    + " such as 12-25, or a range of either such as 12-24..01-01, found '" + text + "'");
        }
        if (first >= YEAR && last < first) {
            throw new IllegalArgumentException(subject + " must not end before it begins, found '" + text + "'");
        }
        return new DateRange(first, last);
    }

    /** The same, but a range of dates may lack its beginning or its end: {@code ..2027-07-31}. */
    public static DateRange parseOpen(String subject, String text) {
        if (text.length() == LENGTH + TO.length() && number(text.replace(TO, "")) >= YEAR) {
            if (text.startsWith(TO)) {
                return parse(subject, "1970-01-01" + text);
            }
            if (text.endsWith(TO)) {
                return parse(subject, text + "9999-12-31");
            }
        }
        return parse(subject, text);
    }

    /** Whether it contains a day, counted from 1970-01-01. */
    public boolean contains(long epochDay) {
        long date = dateOf(epochDay);
        long day = first < YEAR ? date % YEAR : date;
        return first <= last ? (day >= first && day <= last) : (day >= first || day <= last);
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
}
