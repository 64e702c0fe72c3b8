package io.usher.core.model.power;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import java.time.Duration;
import java.util.Optional;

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
 * @param template from which the pool creates machines
 * @param maxMachines how many it may have created at a time, 0 to 9999; at least 1 with a template
 */
public record PowerPolicy(
        boolean autoscale,
        int minHosts,
        int spareSeats,
        Duration stopDelay,
        Duration startTimeout,
        boolean resetAfterLogOff,
        boolean stopAgentless,
        Timetable timetable,
        @AddedLater(level = 6) Optional<Machine> template,
        @AddedLater(level = 6) int maxMachines) {
    /** The hosts of a pool are numbered with up to four digits. */
    public static final int MAX_MACHINES = 9_999;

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
        requireMaxMachines(maxMachines, template.isPresent());
    }

    /** A policy without a template. */
    public PowerPolicy(
            boolean autoscale,
            int minHosts,
            int spareSeats,
            Duration stopDelay,
            Duration startTimeout,
            boolean resetAfterLogOff,
            boolean stopAgentless,
            Timetable timetable) {
        this(
                autoscale,
                minHosts,
                spareSeats,
                stopDelay,
                startTimeout,
                resetAfterLogOff,
                stopAgentless,
                timetable,
                Optional.empty(),
                0);
    }

    /** Returns a valid maximum of machines, and throws for any other. */
    public static int requireMaxMachines(int machines, boolean hasTemplate) {
        Range.require("maximum number of machines", machines, 0, MAX_MACHINES);
        if (hasTemplate && machines == 0) {
            throw new IllegalArgumentException("a pool with a template needs a maximum number of machines");
        }
        return machines;
    }

    public PowerPolicy withTemplate(Optional<Machine> newTemplate, int machines) {
        return new PowerPolicy(
                autoscale,
                minHosts,
                spareSeats,
                stopDelay,
                startTimeout,
                resetAfterLogOff,
                stopAgentless,
                timetable,
                newTemplate,
                machines);
    }

    /** Whether hosts start and stop with demand, which a template implies. */
    public boolean isAutomatic() {
        return autoscale || template.isPresent();
    }

    /** How many machines the pool may have created. */
    public int machineLimit() {
        return template.isPresent() ? maxMachines : 0;
    }
}
