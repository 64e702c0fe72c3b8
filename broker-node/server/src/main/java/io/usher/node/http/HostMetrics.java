package io.usher.node.http;

import io.prometheus.metrics.model.snapshots.Labels;
import io.usher.core.model.host.Host;
import io.usher.core.state.BrokerView;
import io.usher.node.web.Gauges;
import java.util.List;
import java.util.Locale;

/** The health and the logon times of hosts. Only hosts with something to report have series. */
record HostMetrics(List<Host> hosts) {

    private static final double MILLIS = 1e3;

    static HostMetrics of(BrokerView view) {
        return new HostMetrics(view.hosts().stream()
                .filter(host -> host.isReady() && host.status().health().isPresent())
                .toList());
    }

    void addTo(Gauges gauges) {
        gauges.add(
                        "usher_host_unhealthy",
                        "1 for each host that is unhealthy. The label cause gives its first problem.",
                        hosts.stream().filter(host -> !host.isHealthy()).toList(),
                        host -> labels(host)
                                .add(
                                        "cause",
                                        host.health()
                                                .problems()
                                                .get(0)
                                                .cause()
                                                .name()
                                                .toLowerCase(Locale.ROOT)),
                        host -> 1)
                .add(
                        "usher_host_logon_seconds",
                        "Median time from click to picture of the host's latest nine new sessions in a browser.",
                        hosts.stream()
                                .filter(host ->
                                        !host.health().logons().durations().isEmpty())
                                .toList(),
                        HostMetrics::labels,
                        host -> host.health()
                                        .logons()
                                        .typicalDuration()
                                        .orElseThrow()
                                        .toMillis()
                                / MILLIS);
    }

    private static Labels labels(Host host) {
        return Labels.of("host", host.id().value(), "pool", host.pool().value());
    }
}
