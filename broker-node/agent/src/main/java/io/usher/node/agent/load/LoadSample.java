package io.usher.node.agent.load;

import io.usher.core.model.host.CounterReading;
import java.util.List;

/**
 * The load of a host.
 *
 * @param cpuPermille share of all processors in use since the sample before, 0 to 1000
 * @param memoryUsedBytes memory not available to new programs, at most the total
 * @param memoryTotalBytes memory of the host
 * @param processors of the host, at least 1
 * @param custom counters that the administrator has defined
 * @param draining whether the host asks for no new sessions
 * @param logins user sessions that systemd-logind knows
 */
public record LoadSample(
        int cpuPermille,
        long memoryUsedBytes,
        long memoryTotalBytes,
        int processors,
        List<CounterReading> custom,
        boolean draining,
        int logins) {
    public LoadSample {
        custom = List.copyOf(custom);
        if (cpuPermille < 0 || cpuPermille > 1000) {
            throw new IllegalArgumentException("expected 0 to 1000 permille of processor time, found " + cpuPermille);
        }
        if (memoryUsedBytes < 0 || memoryUsedBytes > memoryTotalBytes) {
            throw new IllegalArgumentException(
                    "expected used memory of 0 to " + memoryTotalBytes + " bytes, found " + memoryUsedBytes);
        }
        if (processors < 1) {
            throw new IllegalArgumentException("expected at least 1 processor, found " + processors);
        }
    }

    /** A sample without counters of the administrator. */
    public LoadSample(int cpuPermille, long memoryUsedBytes, long memoryTotalBytes, int processors) {
        this(cpuPermille, memoryUsedBytes, memoryTotalBytes, processors, List.of(), false, 0);
    }

    LoadSample with(List<CounterReading> readings) {
        return new LoadSample(cpuPermille, memoryUsedBytes, memoryTotalBytes, processors, readings, draining, logins);
    }

    LoadSample withLogins(int count) {
        return new LoadSample(cpuPermille, memoryUsedBytes, memoryTotalBytes, processors, custom, draining, count);
    }
}
