package io.usher.node.oidc;

import static io.usher.node.oidc.FormText.encoded;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a provider's endpoints by discovery, and authenticates the client at the token endpoint. Blocks; thread-safe.
 */
final class ProviderEndpoints {
    /** Anybody can begin a sign-in, and must not cause a request to the provider each time. */
    private static final Duration DISCOVERY_KEPT = Duration.ofMinutes(5);

    private final OidcClientSettings settings;
    private final KeySource provider;
    private volatile Optional<Discovery> known = Optional.empty();
    private volatile boolean isClientRejected;

    private record Discovery(Map<String, Object> document, long fetchedNanos) {}

    /** Fails at once if the client secret cannot be read. */
    ProviderEndpoints(OidcClientSettings settings, KeySource provider) throws IOException {
        this.settings = settings;
        this.provider = provider;
        if (settings.secret().isPresent()) {
            settings.secret().get().read();
        }
    }

    /** Asks the token endpoint, as this client. */
    KeySource.Answer post(Map<String, String> grant) throws IOException, InterruptedException, ParseException {
        Map<String, String> form = new LinkedHashMap<>(grant);
        form.put("client_id", settings.clientId());
        HttpRequest.Builder request = HttpRequest.newBuilder(required("token_endpoint"))
                .header("Content-Type", "application/x-www-form-urlencoded");
        if (settings.secret().isPresent()) {
            String secret = settings.secret().get().read();
            if (discovery().get("token_endpoint_auth_methods_supported") instanceof List<?> methods
                    && !methods.contains("client_secret_basic")) {
                form.put("client_secret", secret);
            } else {
                // Okta refuses a request that names the client twice.
                form.remove("client_id");
                byte[] pair = (encoded(settings.clientId()) + ":" + encoded(secret)).getBytes(StandardCharsets.UTF_8);
                request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
            }
        }
        KeySource.Answer answer = provider.post(request.build(), encoded(form));
        isClientRejected = answer.hasError("invalid_client");
        return answer;
    }

    /** Whether the latest request for a token failed because of the client's id or secret. */
    boolean isClientRejected() {
        return isClientRejected;
    }

    URI required(String name) throws IOException, InterruptedException, ParseException {
        return find(name).orElseThrow(() -> new IOException("the discovery document has no " + name));
    }

    Optional<URI> find(String name) throws IOException, InterruptedException, ParseException {
        Optional<URI> endpoint = Optional.ofNullable(JSONObjectUtils.getURI(discovery(), name));
        if (endpoint.isPresent()) {
            KeySource.requireSafe(endpoint.get());
        }
        return endpoint;
    }

    Map<String, Object> discovery() throws IOException, InterruptedException, ParseException {
        Optional<Discovery> fresh =
                known.filter(last -> System.nanoTime() - last.fetchedNanos() < DISCOVERY_KEPT.toNanos());
        if (fresh.isPresent()) {
            return fresh.get().document();
        }
        Map<String, Object> document = provider.discover();
        known = Optional.of(new Discovery(document, System.nanoTime()));
        return document;
    }
}
