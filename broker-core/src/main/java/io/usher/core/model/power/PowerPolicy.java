package io.usher.core.model.power;

import io.usher.core.model.Range;
import java.time.Duration;

/**
 * How a pool starts, stops and resets the machines of its hosts.
 *
 * @param autoscale whether hosts start and stop with demand
 * @param minHosts hosts that run at all times, 0 to 20000
 * @param spareSeats free seats that are kept ready, 0 to 1000000
 * @param stopDelay how long a host runs on after it was last needed, 0 to 7 days
 * @param startTimeout how long the agent may take to register after a start, 1 s to 1 hour
 * @param resetAfterLogOff whether a host takes one session, and is reset after it
 * @param stopAgentless whether agentless hosts are stopped and reset too, although their sessions are only inferred
 */
public record PowerPolicy(
        boolean autoscale,
        int minHosts,
        int spareSeats,
        Duration stopDelay,
        Duration startTimeout,
        boolean resetAfterLogOff,
        boolean stopAgentless,
        Timetable timetable) {

    static final int MAX_HOSTS = 20_000;

    private static final int MAX_SPARE_SEATS = 1_000_000;
    private static final Duration MAX_STOP_DELAY = Duration.ofDays(7);
    private static final Duration MIN_START_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_START_TIMEOUT = Duration.ofHours(1);

    /** Machines start for their owners, and otherwise only when an administrator asks. */
    public static final PowerPolicy DEFAULTS =
            new PowerPolicy(false, 0, 0, Duration.ofMinutes(15), Duration.ofMinutes(5), false, false, Timetable.NONE);

    public PowerPolicy {
        Range.require("minimum number of hosts", minHosts, 0, MAX_HOSTS);
        Range.require("number of spare seats", spareSeats, 0, MAX_SPARE_SEATS);
        Range.require("stop delay", stopDelay, Duration.ZERO, MAX_STOP_DELAY);
        Range.require("start timeout", startTimeout, MIN_START_TIMEOUT, MAX_START_TIMEOUT);
    }
}
