package io.usher.node.primary;

import io.usher.core.model.host.CounterReading;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.Load;
import java.util.List;

/**
 * A heartbeat of a host, with its load, or a query whether its agent is alive. Ranges as in {@link Load}.
 *
 * @param incarnation the life of the agent that speaks
 * @param custom counters of the administrator's own, sorted by name
 * @param draining whether the host asks for no new sessions
 * @param logins as in {@link Load#logins}
 * @param isQuestion whether another component asks for how long that agent has been silent: no sign of life, and no
 *     load
 */
public record HostPing(
        HostId host,
        HostIncarnation incarnation,
        int cpuPermille,
        long memoryUsedBytes,
        long memoryTotalBytes,
        int processors,
        List<CounterReading> custom,
        boolean draining,
        int logins,
        boolean isQuestion) {

    public HostPing {
        custom = List.copyOf(custom);
        Load.requireRanges(cpuPermille, memoryUsedBytes, memoryTotalBytes, custom);
        Load.requireProcessors(processors);
        Load.requireLogins(logins);
    }

    /** Without custom counters and without the number of processors. */
    public HostPing(
            HostId host, HostIncarnation incarnation, int cpuPermille, long memoryUsedBytes, long memoryTotalBytes) {
        this(host, incarnation, cpuPermille, memoryUsedBytes, memoryTotalBytes, 0, List.of(), false, 0, false);
    }

    /** Asks for how long the agent of a host has been silent. */
    public static HostPing question(HostId host, HostIncarnation incarnation) {
        return new HostPing(host, incarnation, 0, 0, 0, 0, List.of(), false, 0, true);
    }
}
