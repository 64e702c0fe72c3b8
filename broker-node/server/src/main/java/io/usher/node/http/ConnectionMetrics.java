package io.usher.node.http;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.node.web.Gauges;
import io.usher.node.wire.UnauthenticatedConnections.Figures;
import java.util.function.Supplier;

/** Metrics of the connections to the API, read at each scrape. Thread-safe. */
public final class ConnectionMetrics implements MultiCollector {

    private final Supplier<Figures> figures;

    public ConnectionMetrics(Supplier<Figures> figures) {
        this.figures = figures;
    }

    @Override
    public MetricSnapshots collect() {
        Figures present = figures.get();
        return new Gauges()
                .add("usher_api_connections", "Open connections of clients and agents.", present.open())
                .add(
                        "usher_api_unauthenticated_connections",
                        "Open connections that have not made an authorized call yet.",
                        present.unauthenticated())
                .count(
                        "usher_api_connections_dropped",
                        "Connections closed because their address had too many unauthenticated connections.",
                        present.dropped())
                .snapshot();
    }
}
