package io.usher.node.gateway.portal;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** The portal's metrics. Thread-safe. */
final class PortalMetrics {
    private final Gauge desktops;
    private final Counter passwords;

    PortalMetrics(PrometheusRegistry registry) {
        this.desktops = Gauge.builder()
                .name("usher_portal_desktops")
                .help("Desktops and applications that are open in browser tabs.")
                .register(registry);
        this.passwords = Counter.builder()
                .name("usher_portal_passwords")
                .help("Password checks since the gateway started.")
                .labelNames("verdict")
                .register(registry);
    }

    void desktopOpened() {
        desktops.inc();
    }

    void desktopClosed() {
        desktops.dec();
    }

    void passwordChecked(boolean isAccepted) {
        passwords.labelValues(isAccepted ? "accepted" : "wrong").inc();
    }
}
