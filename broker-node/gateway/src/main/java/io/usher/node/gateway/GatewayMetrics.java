package io.usher.node.gateway;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.node.rdp.ListenerCounters;
import io.usher.node.web.Gauges;
import java.util.List;
import java.util.Map;

/** The metrics of a gateway, read at each scrape: the clients at each of its ports. Thread-safe. */
public final class GatewayMetrics implements MultiCollector {

    private final List<Port> ports;

    /**
     * A port for RDP clients.
     *
     * @param listen its address in the configuration
     * @param resource id of the published resource that clients get there
     */
    public record Port(String listen, String resource, ListenerCounters counters) {

        private Labels labels() {
            return Labels.of("listen", listen, "resource", resource);
        }
    }

    /** How many clients were refused at a port for one reason. */
    private record Refused(Port port, String reason, long count) {

        private Labels labels() {
            return port.labels().add("reason", reason);
        }
    }

    public GatewayMetrics(List<Port> ports) {
        this.ports = List.copyOf(ports);
    }

    @Override
    public MetricSnapshots collect() {
        List<Refused> refused = ports.stream()
                .flatMap(port -> port.counters().refusedTotal().entrySet().stream()
                        .map((Map.Entry<String, Long> sum) -> new Refused(port, sum.getKey(), sum.getValue())))
                .toList();
        return new Gauges()
                .add(
                        "usher_gateway_connections",
                        "Open RDP client connections.",
                        ports,
                        Port::labels,
                        port -> port.counters().open())
                .add(
                        "usher_gateway_connections_waiting",
                        "Open connections that have not been forwarded to a session host yet.",
                        ports,
                        Port::labels,
                        port -> port.counters().waiting())
                .count(
                        "usher_gateway_clients_admitted",
                        "Clients that were assigned a session since the gateway started.",
                        ports,
                        Port::labels,
                        port -> port.counters().admittedTotal())
                .count(
                        "usher_gateway_clients_refused",
                        "Clients refused since the gateway started, including admitted clients whose session host"
                                + " did not respond.",
                        refused,
                        Refused::labels,
                        Refused::count)
                .snapshot();
    }
}
