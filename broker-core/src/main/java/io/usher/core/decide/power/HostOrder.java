package io.usher.core.decide.power;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.LoadCeiling;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.state.BrokerView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Which machines of a pool start first, and which stop first. */
final class HostOrder {
    private final DriverHistory drivers;
    private final LogTime now;
    private final boolean isRevised;

    /** Of the pool's resources, which stand in for users who have yet to come. */
    private final List<List<List<Label>>> preferences;

    HostOrder(BrokerView view, DriverHistory drivers, LogTime now, PoolId pool) {
        this.drivers = drivers;
        this.now = now;
        isRevised = view.featureLevel().covers(FeatureLevel.REVISED_POWER);
        preferences = view.resources().stream()
                .map(Resource::settings)
                .filter(resource -> isRevised && resource.pools().contains(pool))
                .map(ResourceSettings::labels)
                .filter(labels -> !labels.preferredLabels().isEmpty())
                .map(labels -> labels.labelSets(Optional.empty()))
                .distinct()
                .toList();
    }

    /**
     * A machine that is likely to work comes before a preferred one. Those that have failed take turns.
     *
     * @param labelSets of the user who waits; empty if none does
     */
    Comparator<Host> toStart(List<List<Label>> labelSets) {
        if (!isRevised) {
            return Comparator.comparing(Host::isLost).thenComparing(host -> host.powerState() == PowerState.FAILED);
        }
        return Comparator.comparingLong(HostOrder::failedAtMillis)
                .thenComparing(HostOrder::isSuspect)
                .thenComparing(Host::isLost)
                .thenComparing(Host::isAbsent)
                .thenComparing(host -> drivers.isFailing(host, now))
                .thenComparingInt(host -> rank(host, labelSets))
                .thenComparingInt(this::rank);
    }

    /** Among equals the last by name, since placement prefers the first. */
    Comparator<Host> toStop() {
        return Comparator.comparing((Host host) -> !isSuspect(host)
                        && !LoadCeiling.isSustained(host.status().load(), now))
                .thenComparing(host -> PowerChanges.power(host).idleSince().orElse(now))
                .thenComparingInt(host -> -rank(host))
                .thenComparing(Host::id, Comparator.reverseOrder());
    }

    /** Whether it was unhealthy when it last ran, or no logon has succeeded since its ejection. */
    static boolean isSuspect(Host host) {
        return !host.isHealthy() || host.health().logons().ejections() > 0;
    }

    /** Negative unless its latest start has failed. */
    private static long failedAtMillis(Host host) {
        return PowerChanges.power(host)
                .failure()
                .filter(failure -> failure.action() == PowerAction.START)
                .map(failure -> failure.time().epochMillis())
                .orElse(-1L);
    }

    private int rank(Host host) {
        return preferences.stream().mapToInt(labelSets -> rank(host, labelSets)).sum();
    }

    private static int rank(Host host, List<List<Label>> labelSets) {
        int rank = 0;
        while (rank < labelSets.size() && !host.settings().labels().containsAll(labelSets.get(rank))) {
            rank++;
        }
        return rank;
    }
}
