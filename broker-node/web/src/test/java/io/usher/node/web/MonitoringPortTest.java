package io.usher.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.node.pki.Purpose;
import io.usher.node.web.MonitoringPort.Sources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is told, and what when nobody leads. */
class MonitoringPortTest {

    @TempDir
    private Path directory;

    private final AtomicBoolean isReady = new AtomicBoolean(true);

    private final Sources sources = new Sources(
            new PrometheusRegistry(),
            () -> CompletableFuture.completedStage(Optional.of("no primary").filter(text -> !isReady.get())));

    private final InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @Test
    void isNotReadyWhileNobodyLeadsAndStillAlive() throws Exception {
        try (MonitoringPort port = MonitoringPort.open(anywhere, Optional.empty(), sources)) {
            HttpClient client = HttpClient.newHttpClient();
            assertThat(get(client, "http", port, "/readyz").statusCode()).isEqualTo(200);

            isReady.set(false);

            assertThat(get(client, "http", port, "/readyz").statusCode()).isEqualTo(503);
            assertThat(get(client, "http", port, "/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void answersHeadAsLoadBalancersAskIt() throws Exception {
        try (MonitoringPort port = MonitoringPort.open(anywhere, Optional.empty(), sources)) {
            HttpClient client = HttpClient.newHttpClient();
            assertThat(ask(client, port, "HEAD", "/livez")).isEqualTo(200);
            assertThat(ask(client, port, "HEAD", "/readyz")).isEqualTo(200);

            isReady.set(false);

            assertThat(ask(client, port, "HEAD", "/readyz")).isEqualTo(503);
            assertThat(ask(client, port, "POST", "/readyz")).isEqualTo(405);
        }
    }

    @Test
    void answersInTextWhoeverWouldRatherHaveBinaryMessages() throws Exception {
        try (MonitoringPort port = MonitoringPort.open(anywhere, Optional.empty(), sources)) {
            URI address = URI.create("http://localhost:" + port.address().getPort() + "/metrics");
            HttpRequest request = HttpRequest.newBuilder(address)
                    .header(
                            "Accept",
                            "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited,"
                                    + "text/plain;version=0.0.4;q=0.5")
                    .build();

            HttpResponse<String> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("text/plain");
        }
    }

    @Test
    void answersAHealthCheckWithoutHostHeaderWhileAScrapeIsStuck() throws Exception {
        CompletableFuture<Boolean> scraping = new CompletableFuture<>();
        CompletableFuture<MetricSnapshots> collected = new CompletableFuture<>();
        sources.metrics().register((MultiCollector) () -> {
            scraping.complete(true);
            return collected.join();
        });
        try (MonitoringPort port = MonitoringPort.open(anywhere, Optional.empty(), sources);
                Socket scrape = send(port, "/metrics")) {
            try {
                assertThat(scraping).succeedsWithin(Duration.ofSeconds(20));
                try (Socket check = send(port, "/livez")) {
                    assertThat(check.getInputStream()).asString(UTF_8).startsWith("HTTP/1.1 200");
                }
            } finally {
                collected.completeExceptionally(new IllegalStateException("a collector that fails in a test"));
            }
            assertThat(scrape.getInputStream()).asString(UTF_8).startsWith("HTTP/1.1 500");
        }
    }

    private static Socket send(MonitoringPort port, String path) throws IOException {
        Socket socket = new Socket(port.address().getAddress(), port.address().getPort());
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        return socket;
    }

    /** The status of the answer. */
    private static int ask(HttpClient client, MonitoringPort port, String method, String path) throws Exception {
        URI address = URI.create("http://localhost:" + port.address().getPort() + path);
        HttpRequest request = HttpRequest.newBuilder(address)
                .method(method, BodyPublishers.noBody())
                .build();
        return client.send(request, BodyHandlers.ofString()).statusCode();
    }

    @Test
    void tellsOnlyHoldersOfCertificatesThatMayReadWhereThereIsTls() throws Exception {
        CertificateHolders holders = new CertificateHolders(directory);
        holders.issue("broker", Purpose.SERVER);
        holders.issue("prometheus", Purpose.CLIENT);
        holders.issue("mallory", Purpose.CLIENT);
        ClientCertificates known = new ClientCertificates(
                holders.path("broker.crt"),
                holders.path("broker.key"),
                holders.path("ca.crt"),
                session -> isPrometheus(session));
        try (MonitoringPort port = MonitoringPort.open(anywhere, Optional.of(known), sources)) {
            assertThat(get(holders.client(Optional.of("prometheus")), "https", port, "/metrics")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(get(holders.client(Optional.of("mallory")), "https", port, "/metrics")
                            .statusCode())
                    .isEqualTo(403);
            assertThatThrownBy(() -> get(holders.client(Optional.empty()), "https", port, "/metrics"))
                    .isInstanceOf(IOException.class);
        }
    }

    private static boolean isPrometheus(SSLSession session) {
        try {
            return session.getPeerPrincipal().getName().contains("prometheus");
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private static HttpResponse<String> get(HttpClient client, String scheme, MonitoringPort port, String path)
            throws Exception {
        URI address = URI.create(scheme + "://localhost:" + port.address().getPort() + path);
        return client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
    }
}
