package io.usher.node.accessrecord;

import com.google.common.base.Preconditions;
import java.time.LocalDate;

/**
 * A file with events of one day in UTC. A day has several where the record had a gap; their revisions never overlap.
 *
 * @param first revision of its first event
 * @param last revision of its last event
 * @param bytes its length; whatever follows is the rest of a write that failed, or is being written
 */
record DayFile(LocalDate day, long first, long last, long bytes) {
    static final String SUFFIX = ".events";

    private static final long DAY_MILLIS = 86_400_000;

    DayFile {
        Preconditions.checkArgument(bytes >= 0, "negative length");
    }

    static LocalDate dayOf(long time) {
        return LocalDate.ofEpochDay(Math.floorDiv(time, DAY_MILLIS));
    }

    String name() {
        return day + "." + first + SUFFIX;
    }

    long startTime() {
        return day.toEpochDay() * DAY_MILLIS;
    }

    /** The last millisecond of the day. */
    long endTime() {
        return startTime() + DAY_MILLIS - 1;
    }
}
