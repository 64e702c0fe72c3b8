package io.usher.node.history;

import com.google.common.primitives.Ints;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.Load;
import java.util.Collection;
import java.util.function.ToIntFunction;

/** The figures of a host, a pool or the site. All but the sessions may be {@link #UNKNOWN}. */
public record Sample(int sessions, int cpuPermille, int memoryPermille, int logonMillis) {

    /** Lower than every value, so that a maximum ignores it. */
    public static final int UNKNOWN = -1;

    /** A host that is lost or off keeps its last report in the state, which says nothing about the present. */
    public static Sample of(Host host, int sessions) {
        if (!host.isReady()) {
            return new Sample(sessions, UNKNOWN, UNKNOWN, UNKNOWN);
        }
        int logon = host.health()
                .logons()
                .typicalDuration()
                .map(duration -> Ints.saturatedCast(duration.toMillis()))
                .orElse(UNKNOWN);
        Load load = host.status().load();
        return load.memoryTotalBytes() == 0
                ? new Sample(sessions, UNKNOWN, UNKNOWN, logon)
                : new Sample(sessions, load.cpuPermille(), (int) (load.memoryRatio() / 1000), logon);
    }

    public static Sample ofAll(Collection<Sample> hosts) {
        return new Sample(
                hosts.stream().mapToInt(Sample::sessions).sum(),
                mean(hosts, Sample::cpuPermille),
                mean(hosts, Sample::memoryPermille),
                mean(hosts, Sample::logonMillis));
    }

    private static int mean(Collection<Sample> hosts, ToIntFunction<Sample> figure) {
        return (int) hosts.stream()
                .mapToInt(figure)
                .filter(value -> value != UNKNOWN)
                .average()
                .orElse(UNKNOWN);
    }
}
