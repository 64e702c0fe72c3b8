package io.usher.core.forecast;

import io.usher.core.model.Range;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The logons of a typical office week, in minutes from Monday 00:00. The same seed gives the same week.
 *
 * <p>On each weekday 85 % of the users work for 7 to 9 hours and arrive between 07:00 and 10:00, most around 08:30.
 * Another 3 % work for 1 to 2 hours in the evening. On Saturday and Sunday, 3 % do so during the day.
 *
 * @param users 1 to {@value #MAX_USERS}
 */
public record OfficeWeek(int users, long seed) {

    /** Most users in one week. */
    public static final int MAX_USERS = 10_000;

    static final int HOUR = 60;
    static final int DAY = 24 * HOUR;
    static final int MINUTES = 7 * DAY;

    private static final int WEEKDAYS = 5;
    private static final int REGULAR_PERCENT = 85;
    private static final int IRREGULAR_PERCENT = 3;

    /** One session of a user. */
    record Visit(int user, int arrival, int minutes) {}

    public OfficeWeek {
        Range.require("number of users", users, 1, MAX_USERS);
    }

    /** In order of arrival. */
    List<Visit> visits() {
        List<Visit> visits = new ArrayList<>();
        for (int day = 0; day < MINUTES / DAY; day++) {
            for (int user = 0; user < users; user++) {
                visit(user, day).ifPresent(visits::add);
            }
        }
        visits.sort(Comparator.comparingInt(Visit::arrival));
        return visits;
    }

    private Optional<Visit> visit(int user, int day) {
        long key = ((seed * MAX_USERS + user) * 7 + day) * 4;
        int percent = below(100, key);
        if (percent < IRREGULAR_PERCENT) {
            int time = day < WEEKDAYS ? 18 * HOUR + below(3 * HOUR, key + 1) : 9 * HOUR + below(9 * HOUR, key + 1);
            return Optional.of(new Visit(user, day * DAY + time, HOUR + below(HOUR, key + 3)));
        }
        if (day < WEEKDAYS && percent < IRREGULAR_PERCENT + REGULAR_PERCENT) {
            int time = 7 * HOUR + below(90, key + 1) + below(90, key + 2);
            return Optional.of(new Visit(user, day * DAY + time, 7 * HOUR + below(2 * HOUR, key + 3)));
        }
        return Optional.empty();
    }

    /** Spreads consecutive keys evenly, with the mixing function of SplitMix64. */
    private static int below(int bound, long key) {
        long bits = (key + 1) * 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return Math.floorMod(bits ^ (bits >>> 31), bound);
    }
}
