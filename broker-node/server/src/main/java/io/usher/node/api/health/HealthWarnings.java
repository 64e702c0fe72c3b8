package io.usher.node.api.health;

import io.usher.core.model.health.HealthCause;
import io.usher.core.model.host.Host;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.HealthMapping;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the unhealthy hosts, with cause and remedy. */
public final class HealthWarnings {

    private static final int MAX_NAMES = 5;

    private HealthWarnings() {}

    /** Reads each host. */
    public static List<String> of(BrokerView view) {
        Stream<String> pools = view.pools().stream()
                .filter(view::failsOpen)
                .filter(pool -> view.hostsOf(pool.id()).stream()
                        .anyMatch(host -> host.isReady()
                                && !host.isHealthy()
                                && host.health().isWorthTrying()))
                .map(pool -> "most hosts of pool " + pool.id()
                        + " are unhealthy, so they still get the users for whom no healthy host has a seat");
        return Stream.concat(byCause(view.hosts()).stream(), pools).toList();
    }

    /** Returns one sentence for each cause, since many hosts may share one. */
    public static List<String> byCause(Collection<Host> hosts) {
        Map<HealthCause, List<Host>> unhealthy = hosts.stream()
                .filter(host -> host.isReady() && !host.isHealthy())
                .collect(Collectors.groupingBy(
                        host -> host.health().problems().get(0).cause(), TreeMap::new, Collectors.toList()));
        return unhealthy.values().stream().map(HealthWarnings::sentence).toList();
    }

    private static String sentence(List<Host> hosts) {
        Host first = hosts.get(0);
        var problem = HealthMapping.toProto(first.health().problems().get(0));
        String names =
                hosts.stream().limit(MAX_NAMES).map(host -> host.id().value()).collect(Collectors.joining(", "))
                        + (hosts.size() > MAX_NAMES ? " and " + (hosts.size() - MAX_NAMES) + " more" : "");
        String subject = hosts.size() == 1
                ? "host " + names + " is unhealthy"
                : "hosts " + names + " are unhealthy, for example " + first.id();
        return subject + ": " + problem.getDetail() + "; " + problem.getRemedy();
    }
}
