package io.usher.node.oidc;

import com.nimbusds.common.contenttype.ContentType;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import io.usher.node.process.FailureWords;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.OutboundHttp;
import io.usher.node.wire.HostNames;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import net.minidev.json.JSONObject;

/** Sends the library's requests to a provider, with bounds on time and size. Blocks; thread-safe. */
final class Provider {

    /** Time limit of a whole answer. */
    static final Duration TIME = Duration.ofSeconds(5);

    /** The largest issuers publish a few KiB. */
    private static final int MAX_BYTES = 1 << 20;

    /** Anybody can begin a sign-in, and must not cause a request to the provider each time. */
    private static final Duration DISCOVERY_KEPT = Duration.ofMinutes(5);

    private final String issuer;
    private final Duration time;
    private final OutboundHttp http;
    private volatile Optional<Discovery> known = Optional.empty();

    private record Discovery(JSONObject document, long fetchedNanos) {}

    /** @throws IOException if the issuer's CA file cannot be read */
    Provider(OidcSettings settings, Duration time, ProxySelector proxy) throws IOException {
        this.issuer = settings.issuer().toString();
        this.time = time;
        Optional<SSLContext> tls = settings.authorities().isPresent()
                ? Optional.of(TrustSource.context(settings.authorities()))
                : Optional.empty();
        http = new OutboundHttp(tls, time, MAX_BYTES, proxy);
    }

    /** @param http has the status and the body */
    record Answer(URI uri, HTTPResponse http) {
        int status() {
            return http.getStatusCode();
        }

        /** Has no code unless the answer is an OAuth error. */
        ErrorObject error() {
            return status() == HTTPResponse.SC_OK ? new ErrorObject(null) : ErrorObject.parse(http);
        }

        boolean is(ErrorObject kind) {
            return kind.getCode().equals(error().getCode());
        }

        /** Returns the body of an answer with status 200. */
        JSONObject json() throws IOException, ParseException {
            if (status() != HTTPResponse.SC_OK) {
                throw new IOException(uri + " returned HTTP status " + status());
            }
            return http.getBodyAsJSONObject();
        }
    }

    /** Not an {@code OIDCProviderMetadata}, which requires fields that nothing here uses and some issuers omit. */
    JSONObject fetchDocument() throws IOException, InterruptedException, ParseException {
        String base = issuer.endsWith("/") ? issuer : issuer + "/";
        return get(URI.create(base + ".well-known/openid-configuration"));
    }

    JSONObject requireIssuer(JSONObject document) throws IOException {
        if (!issuer.equals(document.get("issuer"))) {
            throw new IOException(
                    "expected the issuer " + issuer + ", but the discovery document has " + document.get("issuer"));
        }
        return document;
    }

    /** Returns a recent discovery document. */
    JSONObject document() throws IOException, InterruptedException, ParseException {
        Optional<Discovery> fresh =
                known.filter(last -> System.nanoTime() - last.fetchedNanos() < DISCOVERY_KEPT.toNanos());
        if (fresh.isEmpty()) {
            fresh = Optional.of(new Discovery(requireIssuer(fetchDocument()), System.nanoTime()));
            known = fresh;
        }
        return fresh.get().document();
    }

    /** Fetches the discovery document anew, and the keys that it names. */
    JWKSet fetchKeys() throws IOException, InterruptedException, ParseException {
        return keys(requireIssuer(fetchDocument()));
    }

    JWKSet keys(JSONObject document) throws IOException, InterruptedException, ParseException {
        return PublishedKeys.parse(get(required(document, "jwks_uri")));
    }

    static URI required(JSONObject document, String name) throws IOException, ParseException {
        return endpoint(document, name).orElseThrow(() -> new IOException("the discovery document has no " + name));
    }

    static Optional<URI> endpoint(JSONObject document, String name) throws IOException, ParseException {
        URI endpoint = JSONObjectUtils.getURI(document, name, null);
        return endpoint == null ? Optional.empty() : Optional.of(requireSafe(endpoint));
    }

    /** Asks the token endpoint, as this client. */
    Answer token(OidcClientSettings client, AuthorizationGrant grant)
            throws IOException, InterruptedException, ParseException {
        URI endpoint = required(document(), "token_endpoint");
        ClientID id = new ClientID(client.clientId());
        if (client.secret().isEmpty()) {
            return send(new TokenRequest.Builder(endpoint, id, grant).build().toHTTPRequest());
        }
        Secret secret = new Secret(client.secret().get().read());
        ClientAuthentication authentication =
                document().get("token_endpoint_auth_methods_supported") instanceof List<?> methods
                                && !methods.contains("client_secret_basic")
                        ? new ClientSecretPost(id, secret)
                        : new ClientSecretBasic(id, secret);
        return send(new TokenRequest.Builder(endpoint, authentication, grant)
                .build()
                .toHTTPRequest());
    }

    private JSONObject get(URI uri) throws IOException, InterruptedException, ParseException {
        return send(new HTTPRequest(HTTPRequest.Method.GET, requireSafe(uri))).json();
    }

    /** The address must have passed {@link #requireSafe}. */
    Answer send(HTTPRequest request) throws IOException, InterruptedException {
        URI uri = request.getURI();
        HttpRequest.Builder head = HttpRequest.newBuilder(uri);
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> head.header(name, value)));
        OutboundHttp.Response response;
        try {
            response = http.send(head.build(), Optional.ofNullable(request.getBody()));
        } catch (HttpTimeoutException e) {
            throw new IOException(uri + " did not respond within " + time.toMillis() + " ms", e);
        } catch (OutboundHttp.ProxyException e) {
            throw new IOException(uri + " cannot be reached: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(uri + " cannot be reached: " + FailureWords.of(e), e);
        }
        if (response.isCut()) {
            throw new IOException(uri + " returned more than " + MAX_BYTES + " bytes");
        }
        HTTPResponse answer = new HTTPResponse(response.status());
        // Whatever type it declares: a key set is often a static file.
        answer.setEntityContentType(ContentType.APPLICATION_JSON);
        answer.setBody(response.body());
        return new Answer(uri, answer);
    }

    /** An attacker who can change the keys in transit can impersonate every user. */
    static URI requireSafe(URI uri) throws IOException {
        boolean isSafe = "https".equals(uri.getScheme())
                || ("http".equals(uri.getScheme()) && uri.getHost() != null && HostNames.isLoopback(uri.getHost()));
        if (!isSafe) {
            throw new IOException("expected an https URL (or http on loopback), found " + uri);
        }
        return uri;
    }
}
