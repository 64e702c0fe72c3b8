package io.usher.core.decide.power;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerState;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The latest results of each driver in all pools. Its machines share a hypervisor, so they fail and recover together.
 */
final class DriverHistory {
    /** One broken machine must not count against the others for ever. */
    private static final Duration FAILURE_COUNTS = Duration.ofHours(1);

    private final SortedMap<String, LogTime> failedStarts = new TreeMap<>();
    private final SortedMap<String, LogTime> successes = new TreeMap<>();

    /** Takes note of a host that has a machine. */
    void add(Host host) {
        HostPower power = PowerChanges.power(host);
        boolean isSettled = power.state() == PowerState.ON || power.state() == PowerState.OFF;
        if (power.hasFailed(PowerAction.START)) {
            failedStarts.merge(driver(host), power.failure().orElseThrow().time(), LogTime::max);
        } else if (isSettled && power.failure().isEmpty() && power.cause() != PowerCause.EXTERNAL) {
            successes.merge(driver(host), power.since(), LogTime::max);
        }
    }

    /** Whether the host's driver has started or stopped a machine after this time. */
    boolean hasWorkedAfter(Host host, LogTime time) {
        return successes.getOrDefault(driver(host), LogTime.ZERO).isAfter(time);
    }

    /** Whether the latest result of the host's driver is a recent failure to start a machine. */
    boolean isFailing(Host host, LogTime now) {
        LogTime failed = failedStarts.get(driver(host));
        return failed != null && failed.plus(FAILURE_COUNTS).isAfter(now) && !hasWorkedAfter(host, failed);
    }

    private static String driver(Host host) {
        return host.machine().map(Machine::driver).orElse("");
    }
}
