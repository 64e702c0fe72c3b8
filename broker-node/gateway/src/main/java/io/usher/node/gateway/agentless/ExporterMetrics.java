package io.usher.node.gateway.agentless;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Collection;

/** Whether the gateway can read the exporters of the hosts that it proxies. */
final class ExporterMetrics {

    private final GaugeWithCallback up;

    ExporterMetrics(Collection<ProxiedHost> hosts) {
        up = GaugeWithCallback.builder()
                .name("usher_gateway_windows_exporter_up")
                .help("1 if the sessions and load of a host come from its windows_exporter, 0 if it cannot be read.")
                .labelNames("host")
                .callback(gauge -> hosts.stream()
                        .flatMap(host -> host.exporter().stream())
                        .forEach(exporter -> gauge.call(
                                exporter.isUp() ? 1 : 0, exporter.host().value())))
                .build();
    }

    void register(PrometheusRegistry registry) {
        registry.register(up);
    }

    void unregister(PrometheusRegistry registry) {
        registry.unregister(up);
    }
}
