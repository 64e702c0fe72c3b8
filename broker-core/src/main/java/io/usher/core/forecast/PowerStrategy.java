package io.usher.core.forecast;

import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.power.Timetable;
import java.time.Duration;
import java.util.List;

/** A way to run the machines of a pool. */
public enum PowerStrategy {
    /** All hosts run all week. */
    ALWAYS_ON,
    /** All hosts run in office hours, and one at other times. A host still waits for its last user to leave. */
    FIXED_TIMETABLE,
    /** Hosts start and stop with demand, by the pool's settings. */
    ON_DEMAND;

    private static final String OFFICE_HOURS = "mon-fri 06:45-19:00";

    /** The policy of a pool with this many hosts, in a week without holidays whose log time is the local time. */
    PowerPolicy policy(PowerPolicy own, int hosts) {
        List<ScheduledMinimum> minimums = switch (this) {
            case ALWAYS_ON -> List.of();
            case FIXED_TIMETABLE -> List.of(new ScheduledMinimum(OFFICE_HOURS, hosts));
            case ON_DEMAND -> own.timetable().minimums();
        };
        int minHosts = switch (this) {
            case ALWAYS_ON -> hosts;
            case FIXED_TIMETABLE -> 1;
            case ON_DEMAND -> own.minHosts();
        };
        return new PowerPolicy(
                true,
                minHosts,
                this == ON_DEMAND ? own.spareSeats() : 0,
                this == ON_DEMAND ? own.stopDelay() : Duration.ZERO,
                own.startTimeout(),
                own.resetAfterLogOff(),
                false,
                new Timetable("", minimums, List.of()));
    }
}
