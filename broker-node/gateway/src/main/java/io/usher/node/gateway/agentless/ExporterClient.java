package io.usher.node.gateway.agentless;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.core.model.pool.PoolId;
import io.usher.node.config.Address;
import io.usher.node.gateway.config.ExporterConfig;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.OutboundHttp;
import io.usher.node.web.OutboundProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Requests reports from windows_exporter, over verified TLS. Thread-safe. */
final class ExporterClient implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A session takes about 4 KB. */
    private static final int MAX_MEBIBYTES = 4;

    private static final int MAX_CONCURRENT_REQUESTS = 16;
    private static final String PATH = ExporterReport.COLLECTORS.stream()
            .map(collector -> "collect%5B%5D=" + collector)
            .collect(Collectors.joining("&", "/metrics?", ""));

    private final ExporterConfig config;
    private final OutboundHttp http;

    /** Its queue holds at most one request for each host. */
    private final ExecutorService threads =
            Executors.newFixedThreadPool(MAX_CONCURRENT_REQUESTS, new DefaultThreadFactory("windows-exporter", true));

    ExporterClient(ExporterConfig config, Duration timeout) throws IOException {
        this.config = config;
        SSLContext tls = TrustSource.context(Optional.of(config.ca()));
        this.http = new OutboundHttp(Optional.of(tls), timeout, MAX_MEBIBYTES << 20, OutboundProxy.DIRECT);
    }

    boolean covers(PoolId pool) {
        return config.pools().contains(pool.value());
    }

    /** Fails with an {@link IOException} whose message is for administrators. */
    CompletableFuture<ExporterReport> read(String host) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return ExporterReport.parse(body(http.send(request(host), Optional.empty())));
                    } catch (SSLException e) {
                        throw new CompletionException(new IOException(
                                "TLS failed; it needs a certificate for " + host + " from windows-exporter.ca: "
                                        + e.getMessage(),
                                e));
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new CompletionException(e);
                    }
                },
                threads);
    }

    private HttpRequest request(String host) throws IOException {
        URI uri = URI.create("https://" + new Address(host, config.port()) + PATH);
        if (uri.getHost() == null) {
            throw new IOException(host + " is not a valid name for HTTPS; add the host by another name or its address");
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).header("Accept", "text/plain; version=0.0.4");
        if (config.password().isPresent()) {
            String credentials = config.user() + ":" + config.password().get().read();
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        }
        return request.build();
    }

    private static String body(OutboundHttp.Response response) throws IOException {
        if (response.status() != 200) {
            String advice = switch (response.status()) {
                case 400 -> "enable the collectors " + String.join(", ", ExporterReport.COLLECTORS);
                case 401 -> "check windows-exporter.user and its password";
                default -> "expected metrics at /metrics, without a redirect";
            };
            throw new IOException("HTTP status " + response.status() + "; " + advice);
        }
        if (response.isCut()) {
            throw new IOException("the response is larger than " + MAX_MEBIBYTES + " MiB");
        }
        return response.body();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
