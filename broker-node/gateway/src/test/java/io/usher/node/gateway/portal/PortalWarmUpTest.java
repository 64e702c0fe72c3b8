package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.site.SiteFollower;
import io.usher.node.process.WarmUp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PortalWarmUpTest {

    @Test
    void isServedAndChangesNoMetric(@TempDir Path folder) throws Exception {
        new LoopbackTls(folder);
        PrometheusRegistry metrics = new PrometheusRegistry();
        try (FakeSite site = new FakeSite("127.0.0.1:1");
                SiteClient brokers = SiteClient.to(site.address()).build();
                Portal portal = Portal.open(
                        config(folder, site),
                        new SiteFollower(brokers, "g1"),
                        new Assigner(brokers, "g1", SessionReachability.ALWAYS, new LogonReports(brokers, metrics)),
                        metrics);
                WarmUp.Exercise exercise = portal.exercise()) {
            String before = text(metrics);

            exercise.round();

            assertThat(text(metrics)).contains("usher_").isEqualTo(before);
        }
    }

    private static PortalConfig config(Path folder, FakeSite site) throws IOException {
        Path file = Files.writeString(folder.resolve("gateway.yaml"), """
                brokers: ['%s']
                portal: {listen: '127.0.0.1:443', certificate: %s/portal.crt, key: %s/portal.key}
                """.formatted(site.address(), folder, folder));
        return new GatewayConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config()
                .portal()
                .orElseThrow();
    }

    private static String text(PrometheusRegistry metrics) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, metrics.scrape());
        return text.toString(StandardCharsets.UTF_8);
    }
}
