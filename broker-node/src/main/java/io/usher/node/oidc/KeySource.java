package io.usher.node.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.usher.node.tls.ReloadedTls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Asks an issuer for its discovery document, its keys and more, with bounds on time and size. Blocks; thread-safe. */
final class KeySource {

    /** Time limit of a whole answer. */
    static final Duration TIME = Duration.ofSeconds(5);

    /** The largest issuers publish a few KiB. */
    private static final int MAX_BYTES = 1 << 20;

    private final OidcSettings settings;
    private final Duration time;
    private final HttpClient http;

    /**
     * @param time time limit of a whole answer
     * @throws IOException when the authorities of the issuer cannot be read
     */
    KeySource(OidcSettings settings, Duration time) throws IOException {
        this.settings = settings;
        this.time = time;
        // Small servers lose a request that offers an upgrade to HTTP/2, which has no advantage here.
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER);
        if (settings.authorities().isPresent()) {
            builder.sslContext(trusting(settings.authorities().get()));
        }
        http = builder.build();
    }

    /** What the issuer answers at an address. */
    record Answer(URI uri, int status, String body) {
        /** Returns the body of an answer with status 200. */
        String successful() throws IOException {
            if (status != 200) {
                throw new IOException(uri + " answers with status " + status);
            }
            return body;
        }
    }

    /** @throws IOException when the issuer cannot be reached or its answer is not valid */
    JWKSet fetch() throws IOException, InterruptedException {
        try {
            return keys(discover());
        } catch (ParseException e) {
            throw new IOException("the issuer answers no keys: " + e.getMessage(), e);
        }
    }

    /** Fetches the discovery document. */
    Map<String, Object> discover() throws IOException, InterruptedException, ParseException {
        String base = settings.issuer().toString();
        String path = base.endsWith("/") ? base : base + "/";
        Map<String, Object> document =
                JSONObjectUtils.parse(get(URI.create(path + ".well-known/openid-configuration")));
        String issuer = JSONObjectUtils.getString(document, "issuer");
        if (!base.equals(issuer)) {
            throw new IOException("expected the issuer " + base + ", found one that says it is " + issuer);
        }
        return document;
    }

    /** Fetches the keys that a discovery document names. */
    JWKSet keys(Map<String, Object> document) throws IOException, InterruptedException, ParseException {
        URI keys = JSONObjectUtils.getURI(document, "jwks_uri");
        if (keys == null) {
            throw new IOException("the issuer names no jwks_uri");
        }
        return PublishedKeys.parse(get(keys));
    }

    private String get(URI uri) throws IOException, InterruptedException {
        requireSafe(uri);
        return send(HttpRequest.newBuilder(uri).GET().build()).successful();
    }

    /** Sends a request to an address that has passed {@link #requireSafe}. */
    Answer send(HttpRequest request) throws IOException, InterruptedException {
        URI uri = request.uri();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Future<HttpResponse<Void>> exchange = http.sendAsync(
                request,
                BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> {
                    if (body.size() <= MAX_BYTES) {
                        body.write(bytes, 0, bytes.length);
                    }
                })));
        int status = await(uri, exchange).statusCode();
        if (body.size() > MAX_BYTES) {
            throw new IOException(uri + " answers with more than " + MAX_BYTES + " bytes");
        }
        return new Answer(uri, status, body.toString(StandardCharsets.UTF_8));
    }

    /**
     * The timeout of a JDK request covers only the time until the body begins, and an issuer may stall in the middle of
     * it.
     */
    private <T> T await(URI uri, Future<T> exchange) throws IOException, InterruptedException {
        try {
            return exchange.get(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException(uri + " has not answered within " + time.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw new IOException(uri + " cannot be reached: " + e.getCause(), e.getCause());
        } finally {
            exchange.cancel(true);
        }
    }

    /** An attacker who can change the keys in transit can impersonate every user. */
    static void requireSafe(URI uri) throws IOException {
        boolean isSafe = "https".equals(uri.getScheme())
                || ("http".equals(uri.getScheme())
                        && uri.getHost() != null
                        && InetAddress.getByName(uri.getHost()).isLoopbackAddress());
        if (!isSafe) {
            throw new IOException("keys come over https, or http on loopback, found " + uri);
        }
    }

    private static SSLContext trusting(Path authorities) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {ReloadedTls.trust(authorities)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use the authorities in " + authorities + ": " + e.getMessage(), e);
        }
    }
}
