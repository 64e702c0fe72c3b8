package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.CounterReading;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.Load;
import java.util.List;
import java.util.OptionalInt;

/**
 * The counters of one host in a combined report. Ranges as in {@link Load}, checked here so that a report that entered
 * the log can be executed.
 *
 * @param covers the last position that the primary had applied before the agent began to measure; sessions confirmed
 *     after it do not show in the counters
 * @param custom custom counters, sorted by name
 * @param startingMilliseats as in {@link Load#startingMilliseats}
 * @param processors as in {@link Load#processors}
 * @param draining as in {@link Load#draining}
 * @param logins as in {@link Load#logins}
 */
public record HostLoad(
        HostId host,
        HostIncarnation incarnation,
        int cpuPermille,
        long memoryUsedBytes,
        long memoryTotalBytes,
        LogPosition covers,
        List<CounterReading> custom,
        @AddedLater(level = 2) OptionalInt startingMilliseats,
        @AddedLater(level = 2) int processors,
        @AddedLater(level = 4) boolean draining,
        @AddedLater(level = 5) int logins) {

    public HostLoad {
        custom = List.copyOf(custom);
        Load.requireRanges(cpuPermille, memoryUsedBytes, memoryTotalBytes, custom);
        startingMilliseats.ifPresent(Load::requireStarting);
        Load.requireProcessors(processors);
        Load.requireLogins(logins);
    }

    /** Only CPU and memory. */
    public HostLoad(
            HostId host,
            HostIncarnation incarnation,
            int cpuPermille,
            long memoryUsedBytes,
            long memoryTotalBytes,
            LogPosition covers) {
        this(
                host,
                incarnation,
                cpuPermille,
                memoryUsedBytes,
                memoryTotalBytes,
                covers,
                List.of(),
                OptionalInt.empty(),
                0,
                false,
                0);
    }
}
