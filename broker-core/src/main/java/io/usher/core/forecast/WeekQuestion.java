package io.usher.core.forecast;

import io.usher.core.model.Range;
import io.usher.core.model.Spans;
import io.usher.core.model.pool.PoolSettings;
import java.time.Duration;
import java.util.List;

/**
 * A pool and the week that it is to serve.
 *
 * @param seats of each host; 1 to {@value #MAX_HOSTS} hosts
 * @param bootMinutes from the start of a machine until its host takes users, 1 to {@value #MAX_BOOT_MINUTES}
 */
public record WeekQuestion(PoolSettings settings, List<Integer> seats, OfficeWeek week, int bootMinutes) {

    /** Most hosts in the pool. */
    public static final int MAX_HOSTS = 1_000;

    /** The longest start timeout of a pool. */
    public static final int MAX_BOOT_MINUTES = 60;

    public WeekQuestion {
        seats = List.copyOf(seats);
        Range.require("number of hosts in the pool", seats.size(), 1, MAX_HOSTS);
        Range.require("boot time in minutes", bootMinutes, 1, MAX_BOOT_MINUTES);
        if (settings.dedication().isOn()) {
            throw new IllegalArgumentException("the pool must have shared hosts, found dedicated ones");
        }
        if (Duration.ofMinutes(bootMinutes).compareTo(settings.powerPolicy().startTimeout()) > 0) {
            throw new IllegalArgumentException("the boot time must be within the pool's start timeout of "
                    + Spans.text(settings.powerPolicy().startTimeout()) + ", found " + bootMinutes + " min");
        }
    }
}
