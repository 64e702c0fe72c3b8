package io.usher.core.model.power;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.broker.FeatureLevel;
import java.util.List;

/**
 * The minimum number of hosts of a pool by local time.
 *
 * @param zone time zone such as {@code Europe/Berlin}, at most 64 characters; empty for UTC. The primary states its
 *     offset, since the tables of time zones change with the JDK
 * @param minimums at most 32; the highest one counts where they overlap
 * @param holidays at most 128
 */
public record Timetable(String zone, List<ScheduledMinimum> minimums, List<Holiday> holidays) {

    /** No minimum at any time. */
    public static final Timetable NONE = new Timetable("", List.of(), List.of());

    private static final int MAX_MINIMUMS = 32;
    private static final int MAX_HOLIDAYS = 128;

    public Timetable {
        Identifier.requireText("zone", zone, UtcOffset.MAX_ZONE);
        Range.require("number of scheduled minimums", minimums.size(), 0, MAX_MINIMUMS);
        Range.require("number of holidays", holidays.size(), 0, MAX_HOLIDAYS);
        minimums = List.copyOf(minimums);
        holidays = List.copyOf(holidays);
    }

    /** The minimum at a time to which the offset of the zone was added. */
    public int minimumAt(LogTime localTime, FeatureLevel level) {
        return minimums.stream()
                .filter(minimum -> minimum.contains(localTime) && !isOnHoliday(minimum, localTime, level))
                .mapToInt(ScheduledMinimum::hosts)
                .max()
                .orElse(0);
    }

    /** From feature level 5, a night shift belongs to the day on which it began. */
    private boolean isOnHoliday(ScheduledMinimum minimum, LogTime localTime, FeatureLevel level) {
        int days = level.covers(FeatureLevel.REVISED_POWER) && minimum.beganTheDayBefore(localTime) ? 1 : 0;
        return holidays.stream().anyMatch(holiday -> holiday.isDaysBefore(days, localTime));
    }
}
