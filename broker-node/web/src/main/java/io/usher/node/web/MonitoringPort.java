package io.usher.node.web;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP endpoint for monitoring: /metrics for Prometheus, /livez while the process runs, /readyz while it can serve
 * users. Thread-safe.
 */
public final class MonitoringPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MonitoringPort.class);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /** Many load balancers check with HEAD. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD");

    private static final String TEXT = "text/plain; charset=utf-8";

    private final Optional<ClientCertificates> known;
    private final Sources sources;
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final WebServer server;

    /**
     * What the endpoints report.
     *
     * @param obstacle why the process is not ready; empty if it is
     */
    public record Sources(PrometheusRegistry metrics, Supplier<CompletionStage<Optional<String>>> obstacle) {}

    private record Page(int status, String type, String content) {
        static final Page OK = text(HttpURLConnection.HTTP_OK, "ok");

        static Page text(int status, String text) {
            return new Page(status, TEXT, text + "\n");
        }

        void send(HttpServerRequest request) {
            request.response()
                    .setStatusCode(status)
                    .putHeader("content-type", type)
                    .end(content);
        }
    }

    private MonitoringPort(InetSocketAddress listen, Optional<ClientCertificates> known, Sources sources)
            throws IOException {
        this.known = known;
        this.sources = sources;
        WebServer.Settings settings = new WebServer.Settings(
                "monitoring", listen, known.map(ClientCertificates::tls), 1, REQUEST_TIMEOUT, IDLE_TIMEOUT);
        this.server = WebServer.open(settings, vertx -> request -> answer(vertx, request));
    }

    /**
     * Listens.
     *
     * @param known client certificates that are accepted; empty on loopback alone
     * @throws IOException when the address or a certificate cannot be used; says what to do
     */
    public static MonitoringPort open(InetSocketAddress listen, Optional<ClientCertificates> known, Sources sources)
            throws IOException {
        try {
            MonitoringPort port = new MonitoringPort(listen, known, sources);
            LOG.info("serving metrics on {}", port.address());
            return port;
        } catch (BindException e) {
            throw new IOException(
                    "cannot listen on " + listen + " for monitoring: " + e.getMessage()
                            + "; free the port or set another monitoring.listen",
                    e);
        }
    }

    /** Returns the address it listens on. */
    public InetSocketAddress address() {
        return server.address();
    }

    /** Without a router, which would refuse the health checks of load balancers that send no Host header. */
    private void answer(Vertx vertx, HttpServerRequest request) {
        if (request.decoderResult().isFailure()) {
            HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
        } else if (known.isPresent() && !known.get().mayRead().test(request.sslSession())) {
            Page.text(HttpURLConnection.HTTP_FORBIDDEN, "your certificate has no role with read access")
                    .send(request);
        } else if (!METHODS.contains(request.method().name())) {
            Page.text(HttpURLConnection.HTTP_BAD_METHOD, "expected GET or HEAD, found " + request.method())
                    .send(request);
        } else if ("/metrics".equals(request.path())) {
            scrape(vertx, request);
        } else if ("/readyz".equals(request.path())) {
            Future.fromCompletionStage(sources.obstacle().get(), vertx.getOrCreateContext())
                    .map(obstacle -> obstacle.map(text -> Page.text(HttpURLConnection.HTTP_UNAVAILABLE, text))
                            .orElse(Page.OK))
                    .onSuccess(page -> page.send(request));
        } else if ("/livez".equals(request.path())) {
            Page.OK.send(request);
        } else {
            Page.text(HttpURLConnection.HTTP_NOT_FOUND, "expected /metrics, /livez or /readyz")
                    .send(request);
        }
    }

    /** Collectors may block, so they run on the worker thread while the event loop answers health checks. */
    private void scrape(Vertx vertx, HttpServerRequest request) {
        Optional<String> accepted = Optional.ofNullable(request.getHeader("accept"));
        HttpServerResponse response = request.response();
        vertx.executeBlocking(() -> response.closed() ? Optional.<Page>empty() : Optional.of(metrics(accepted)), false)
                .otherwise(failure -> {
                    LOG.warn("cannot read the metrics", failure);
                    return Optional.of(
                            Page.text(HttpURLConnection.HTTP_INTERNAL_ERROR, "cannot read the metrics; see the log"));
                })
                .onSuccess(page -> page.ifPresent(present -> present.send(request)));
    }

    private Page metrics(Optional<String> accepted) throws IOException {
        ExpositionFormatWriter wanted = formats.findWriter(accepted.orElse(""));
        // A client that accepts binary messages accepts text as well.
        ExpositionFormatWriter writer = wanted.isAvailable() ? wanted : formats.getPrometheusTextFormatWriter();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        writer.write(text, sources.metrics().scrape());
        return new Page(HttpURLConnection.HTTP_OK, writer.getContentType(), text.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.close();
    }
}
