package io.usher.node.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.OutboundHttp;
import io.usher.node.wire.HostNames;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Asks an issuer for its discovery document, its keys and more, with bounds on time and size. Blocks; thread-safe. */
final class KeySource {

    /** Time limit of a whole answer. */
    static final Duration TIME = Duration.ofSeconds(5);

    /** The largest issuers publish a few KiB. */
    private static final int MAX_BYTES = 1 << 20;

    private final OidcSettings settings;
    private final Duration time;
    private final OutboundHttp http;

    /**
     * @param time time limit of a whole answer
     * @throws IOException if the issuer's CA file cannot be read
     */
    KeySource(OidcSettings settings, Duration time, ProxySelector proxy) throws IOException {
        this.settings = settings;
        this.time = time;
        Optional<SSLContext> tls = settings.authorities().isPresent()
                ? Optional.of(TrustSource.context(settings.authorities()))
                : Optional.empty();
        http = new OutboundHttp(tls, time, MAX_BYTES, proxy);
    }

    /** What the issuer answers at an address. */
    record Answer(URI uri, int status, String body) {
        /** Whether it is an OAuth error with this code. */
        boolean hasError(String code) {
            return status != 200
                    && Pattern.compile("\"error\"\\s*:\\s*\"" + code + "\"")
                            .matcher(body)
                            .find();
        }

        /** Returns the body of an answer with status 200. */
        String successful() throws IOException {
            if (status != 200) {
                throw new IOException(uri + " returned HTTP status " + status);
            }
            return body;
        }
    }

    /** @throws IOException when the issuer cannot be reached or its answer is not valid */
    JWKSet fetch() throws IOException, InterruptedException {
        try {
            return keys(discover());
        } catch (ParseException e) {
            throw new IOException("the issuer returned no usable keys: " + e.getMessage(), e);
        }
    }

    /** Fetches the discovery document. */
    Map<String, Object> discover() throws IOException, InterruptedException, ParseException {
        Map<String, Object> document = uncheckedDocument();
        requireIssuer(document);
        return document;
    }

    Map<String, Object> uncheckedDocument() throws IOException, InterruptedException, ParseException {
        String base = settings.issuer().toString();
        String path = base.endsWith("/") ? base : base + "/";
        return JSONObjectUtils.parse(get(URI.create(path + ".well-known/openid-configuration")));
    }

    void requireIssuer(Map<String, Object> document) throws IOException, ParseException {
        String base = settings.issuer().toString();
        String issuer = JSONObjectUtils.getString(document, "issuer");
        if (!base.equals(issuer)) {
            throw new IOException("expected the issuer " + base + ", but the discovery document has " + issuer);
        }
    }

    /** Fetches the keys that a discovery document names. */
    JWKSet keys(Map<String, Object> document) throws IOException, InterruptedException, ParseException {
        URI keys = JSONObjectUtils.getURI(document, "jwks_uri");
        if (keys == null) {
            throw new IOException("the discovery document has no jwks_uri");
        }
        return PublishedKeys.parse(get(keys));
    }

    private String get(URI uri) throws IOException, InterruptedException {
        requireSafe(uri);
        return send(HttpRequest.newBuilder(uri).build()).successful();
    }

    /** Sends a GET to an address that has passed {@link #requireSafe}. */
    Answer send(HttpRequest head) throws IOException, InterruptedException {
        return exchange(head, Optional.empty());
    }

    /** The same for a POST. */
    Answer post(HttpRequest head, String body) throws IOException, InterruptedException {
        return exchange(head, Optional.of(body));
    }

    private Answer exchange(HttpRequest head, Optional<String> body) throws IOException, InterruptedException {
        URI uri = head.uri();
        OutboundHttp.Response response;
        try {
            response = http.send(head, body);
        } catch (HttpTimeoutException e) {
            throw new IOException(uri + " did not respond within " + time.toMillis() + " ms", e);
        } catch (OutboundHttp.ProxyException e) {
            throw new IOException(uri + " cannot be reached: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(uri + " cannot be reached: " + e, e);
        }
        if (response.isCut()) {
            throw new IOException(uri + " returned more than " + MAX_BYTES + " bytes");
        }
        return new Answer(uri, response.status(), response.body());
    }

    /** An attacker who can change the keys in transit can impersonate every user. */
    static void requireSafe(URI uri) throws IOException {
        boolean isSafe = "https".equals(uri.getScheme())
                || ("http".equals(uri.getScheme()) && uri.getHost() != null && HostNames.isLoopback(uri.getHost()));
        if (!isSafe) {
            throw new IOException("expected an https URL (or http on loopback), found " + uri);
        }
    }
}
