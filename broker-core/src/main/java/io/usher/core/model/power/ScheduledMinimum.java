package io.usher.core.model.power;

import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.TimeWindow;

/**
 * The minimum number of hosts in a weekly time window.
 *
 * @param window days and local times, such as {@code mon-fri 07:30-18:00}
 * @param hosts 1 to 20000
 */
public record ScheduledMinimum(String window, int hosts) {

    public ScheduledMinimum {
        Range.require("number of hosts", hosts, 1, PowerPolicy.MAX_HOSTS);
        try {
            parsed(window);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "a time window must look like 'mon-fri 07:30-18:00' or 'daily 00:00-24:00', found '" + window + "'",
                    e);
        }
    }

    boolean contains(LogTime localTime) {
        return parsed(window).contains(localTime);
    }

    /** Whether it began on the day before this time, which it contains. */
    boolean beganTheDayBefore(LogTime localTime) {
        return parsed(window).beganTheDayBefore(localTime);
    }

    private static TimeWindow parsed(String window) {
        TimeWindow parsed = new TimeWindow(window + " utc");
        if (!parsed.needs().equals(FeatureLevel.FIRST)) {
            throw new IllegalArgumentException("expected days of the week and times");
        }
        return parsed;
    }
}
