package io.usher.node.primary;

import com.google.common.collect.MapMaker;
import io.usher.core.model.LogTime;
import io.usher.core.model.schedule.ScheduleSettings;
import java.util.Map;
import java.util.Optional;

/** Remembers when each recurring schedule starts next, since a cron expression is slow to evaluate. Thread-safe. */
final class NextStarts {

    /** By identity, so an entry goes when its schedule is changed or deleted. */
    private final Map<ScheduleSettings, Gap> gaps = new MapMaker().weakKeys().makeMap();

    /** A time without a start, which lasts for ever if it has no end. */
    private record Gap(LogTime begin, Optional<LogTime> end) {

        boolean contains(LogTime time) {
            return !begin.isAfter(time) && end.map(start -> start.isAfter(time)).orElse(true);
        }
    }

    /** As {@link Recurrence#next(LogTime)}. */
    Optional<LogTime> after(ScheduleSettings settings, LogTime time) {
        Gap gap = gaps.get(settings);
        if (gap == null || !gap.contains(time)) {
            gap = new Gap(
                    time,
                    Recurrence.parse(settings.recurrence(), settings.zone()).next(time));
            gaps.put(settings, gap);
        }
        return gap.end();
    }
}
