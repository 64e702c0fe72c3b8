package io.usher.node.gateway.acme;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.ServerCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The metrics of the portal's trusted certificates, read from their files at each scrape. */
public final class CertificateMetrics {
    private final GaugeWithCallback expiry;
    private final GaugeWithCallback failing;

    public CertificateMetrics(PortalFiles files) {
        Map<String, Path> sources =
                Map.of("installed", files.installed(), "site", files.ofSite(), "acme", files.acme());
        expiry = GaugeWithCallback.builder()
                .name("usher_portal_certificate_expiry_timestamp_seconds")
                .help("When the portal's installed or ACME certificate expires, as Unix time.")
                .labelNames("source")
                .callback(values -> sources.forEach((source, file) -> ServerCertificate.find(file)
                        .ifPresent(found -> values.call((double) found.expiry().getEpochSecond(), source))))
                .build();
        failing = GaugeWithCallback.builder()
                .name("usher_portal_acme_failing")
                .help("1 if the latest order at the ACME CA failed, otherwise 0.")
                .callback(value -> value.call(Files.exists(files.acmeFailure()) ? 1 : 0))
                .build();
    }

    public void register(PrometheusRegistry registry) {
        registry.register(expiry);
        registry.register(failing);
    }
}
