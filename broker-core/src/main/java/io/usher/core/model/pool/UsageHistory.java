package io.usher.core.model.pool;

import io.usher.core.model.LogTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The usage history of a pool or the site.
 *
 * @param pool empty for the site
 * @param changes the latest hours in which sessions or seats changed, the oldest first; at most {@value #HOURS}
 */
public record UsageHistory(Optional<PoolId> pool, List<HourlyUse> changes) {

    /** Five weeks: a whole month, and the same days of the week in it. */
    public static final int HOURS = 5 * 7 * 24;

    public UsageHistory {
        changes = List.copyOf(changes);
    }

    /** Every hour of the five weeks up to a time, from the first change on. */
    public List<HourlyUse> until(LogTime now) {
        long present = now.epochMillis() / HourlyUse.HOUR_MILLIS;
        List<HourlyUse> hours = new ArrayList<>();
        long first = present - HOURS + 1;
        for (int i = 0; i < changes.size(); i++) {
            HourlyUse change = changes.get(i);
            long next = i + 1 < changes.size() ? changes.get(i + 1).hour() : present + 1;
            for (long hour = Math.max(first, change.hour()); hour < next; hour++) {
                hours.add(hour == change.hour() ? change : HourlyUse.steady(hour, change.last()));
            }
        }
        return hours;
    }
}
