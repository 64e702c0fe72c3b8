package io.usher.node.primary;

import com.google.common.collect.Comparators;
import io.usher.node.wire.LivenessProbe;
import java.time.Duration;
import java.util.Optional;

/**
 * How often agents ping.
 *
 * @param baseInterval time from one ping of an agent to the next, 100 ms to 1 min
 */
public record PingSchedule(Duration baseInterval) {

    /** Pings within one lease: two may get lost and a third may come late. */
    private static final int PINGS_PER_LEASE = 4;

    /** Pings of all agents together, as long as the lease allows: thousands of hosts must not keep the primary busy. */
    private static final int PINGS_PER_SECOND = 1000;

    /** Liveness probes of all agents of one broker together. */
    private static final int PROBES_PER_SECOND = 250;

    /** Rarer probes would notice a lost broker no sooner than pings do. */
    private static final Duration MAX_PROBE_INTERVAL = Duration.ofSeconds(2);

    public PingSchedule {
        if (baseInterval.compareTo(Duration.ofMillis(100)) < 0 || baseInterval.compareTo(Duration.ofMinutes(1)) > 0) {
            throw new IllegalArgumentException("ping interval must be 100 ms to 1 min, found " + baseInterval);
        }
    }

    /**
     * Time from one ping of an agent to the next.
     *
     * @param hosts how many the site has
     */
    public Duration interval(Duration hostLease, int hosts) {
        Duration share = hostLease.dividedBy(PINGS_PER_LEASE);
        Duration bearable = Duration.ofSeconds(1).multipliedBy(hosts).dividedBy(PINGS_PER_SECOND);
        Duration wanted = baseInterval.compareTo(bearable) > 0 ? baseInterval : bearable;
        return share.compareTo(wanted) < 0 ? share : wanted;
    }

    /** How often each of so many agents may probe their broker; empty if they are too many. */
    public static Optional<Duration> probeInterval(int agents) {
        Duration share = Duration.ofSeconds(agents).dividedBy(PROBES_PER_SECOND);
        return Optional.of(Comparators.max(share, LivenessProbe.MIN_INTERVAL))
                .filter(interval -> interval.compareTo(MAX_PROBE_INTERVAL) <= 0);
    }
}
