package io.usher.node.primary;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warns of a cron pitfall: where an expression names days of the month and days of the week, either is enough. The
 * author of "days 1-7 and Sunday" means the first Sunday of a month, and gets eight days.
 */
public final class CronDayWarning {

    private static final int DAYS_OF_A_WEEK = 7;
    private static final List<String> WHICH = List.of("first", "second", "third", "fourth");
    private static final Pattern DAYS = Pattern.compile("(\\d{1,2})-(\\d{1,2})");
    private static final Pattern ONE_WEEKDAY = Pattern.compile("[0-7]|[A-Za-z]{3}");

    private CronDayWarning() {}

    /**
     * The warning for the author of an expression; empty where there is none.
     *
     * @param expression a valid one
     */
    public static Optional<String> warning(String expression) {
        List<String> fields = List.of(expression.strip().split("\\s+"));
        String days = fields.get(2);
        String weekdays = fields.get(4);
        if (days.equals("*") || weekdays.equals("*") || weekdays.contains("#")) {
            return Optional.empty();
        }
        String time = fields.get(0) + " " + fields.get(1) + " * " + fields.get(3) + " ";
        return Optional.of("it starts on each day of the month in '" + days + "' and also on each day of the week in '"
                + weekdays + "'; "
                + week(days)
                        .filter(week -> ONE_WEEKDAY.matcher(weekdays).matches())
                        .map(week -> "for the " + WHICH.get(week - 1) + " such weekday of a month alone write '" + time
                                + weekdays + "#" + week + "'")
                        .orElse("for a certain weekday of the month write, as for the first Sunday, '" + time
                                + "0#1'"));
    }

    /** The week of the month that these seven days form: 1 for the first to the seventh. */
    private static Optional<Integer> week(String days) {
        Matcher range = DAYS.matcher(days);
        if (!range.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(range.group(1));
        boolean isWeek = first % DAYS_OF_A_WEEK == 1
                && first < WHICH.size() * DAYS_OF_A_WEEK
                && Integer.parseInt(range.group(2)) == first + DAYS_OF_A_WEEK - 1;
        return isWeek ? Optional.of(first / DAYS_OF_A_WEEK + 1) : Optional.empty();
    }
}
