package io.usher.node.gateway.portal.tunnel;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** The metrics of tunnels. Thread-safe. */
final class TunnelMetrics {
    private final Gauge open;
    private final Gauge pending;
    private final Counter failures;
    private final Counter bytes;
    private final CounterDataPoint toHost;
    private final CounterDataPoint toClient;

    TunnelMetrics(PrometheusRegistry registry) {
        this.open = Gauge.builder()
                .name("usher_portal_tunnels")
                .help("RD Gateway tunnels whose token was accepted.")
                .labelNames("transport")
                .register(registry);
        this.pending = Gauge.builder()
                .name("usher_portal_tunnels_pending")
                .help("RD Gateway tunnels whose token has not been accepted yet.")
                .register(registry);
        this.failures = Counter.builder()
                .name("usher_portal_tunnel_failures")
                .help("RD Gateway tunnels that the gateway has refused or ended since it started.")
                .labelNames("reason")
                .register(registry);
        this.bytes = Counter.builder()
                .name("usher_portal_tunnel_bytes")
                .help("Bytes of RDP that RD Gateway tunnels have carried since the gateway started.")
                .labelNames("direction")
                .register(registry);
        this.toHost = bytes.labelValues("to_host");
        this.toClient = bytes.labelValues("to_client");
    }

    GaugeDataPoint open(String transport) {
        return open.labelValues(transport);
    }

    GaugeDataPoint pending() {
        return pending;
    }

    void failed(TunnelFailure failure) {
        failures.labelValues(failure.label()).inc();
    }

    CounterDataPoint toHost() {
        return toHost;
    }

    CounterDataPoint toClient() {
        return toClient;
    }
}
