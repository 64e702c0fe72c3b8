package io.usher.node.gateway.portal;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** The portal's metrics. Thread-safe. */
final class PortalMetrics {
    private final Gauge desktops;
    private final Counter passwords;
    private final Counter clientCrashes;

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
        this.clientCrashes = Counter.builder()
                .name("usher_portal_client_crashes")
                .help("Crashes of the RDP client that browser tabs have reported since the gateway started.")
                .register(registry);
    }

    void clientCrashed() {
        clientCrashes.inc();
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
