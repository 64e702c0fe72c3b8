package io.usher.node.oidc;

import com.google.common.hash.Hashing;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import io.usher.node.files.SecretFile;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs people in at an OpenID Connect provider, by authorization code with PKCE. It keeps nothing of a sign-in, so any
 * gateway can finish what another began. Blocks; thread-safe.
 */
public final class OidcClient {
    private static final Logger LOG = LoggerFactory.getLogger(OidcClient.class);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int RANDOM_BYTES = 32;
    private static final int MAX_QUOTED = 300;

    /** Anybody can begin a sign-in, and must not cause a request to the provider each time. */
    private static final Duration DISCOVERY_KEPT = Duration.ofMinutes(5);

    private final OidcClientSettings settings;
    private final KeySource provider;
    private volatile Optional<Discovery> known = Optional.empty();

    /**
     * A sign-in that has begun.
     *
     * @param location where the browser goes
     * @param pending secret that {@link #finish} needs, for a short-lived HttpOnly cookie; letters, digits and "-_."
     */
    public record Start(URI location, String pending) {
        @Override
        public String toString() {
            return "a sign-in at " + location.getHost();
        }
    }

    /**
     * A person who has signed in.
     *
     * @param name the user claim as it is, with its domain if it has one
     * @param idToken for {@link #signOut}
     */
    public record SignedIn(String name, List<String> groups, String idToken) {
        public SignedIn {
            groups = List.copyOf(groups);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private record Discovery(Map<String, Object> document, long fetchedNanos) {}

    /** The secrets of one sign-in. */
    private record Pending(String state, String nonce, String verifier) {
        static Pending parse(String text) throws TokenException {
            if (!text.matches("[\\w-]{43}(\\.[\\w-]{43}){2}")) {
                throw refused("this browser has not begun a sign-in, or began it too long ago");
            }
            String[] parts = text.split("\\.", -1);
            return new Pending(parts[0], parts[1], parts[2]);
        }
    }

    /** A step that asks the provider. */
    private interface Step<T> {
        T run() throws IOException, InterruptedException, ParseException, TokenException;
    }

    /**
     * Asks the provider nothing yet, so a gateway starts while it is down.
     *
     * @throws IOException when a file of the settings cannot be used
     */
    public OidcClient(OidcClientSettings settings) throws IOException {
        this.settings = settings;
        this.provider = new KeySource(settings.tokens(), KeySource.TIME);
        if (settings.secretFile().isPresent()) {
            SecretFile.read(settings.secretFile().get());
        }
    }

    /**
     * Begins a sign-in.
     *
     * @param redirect where the provider sends the browser back to
     * @throws TokenException a temporary one, when the provider cannot be asked
     */
    public Start begin(URI redirect) throws TokenException {
        Pending pending = new Pending(random(), random(), random());
        byte[] challenge = Hashing.sha256()
                .hashString(pending.verifier(), StandardCharsets.US_ASCII)
                .asBytes();
        Map<String, String> query = new LinkedHashMap<>();
        query.put("response_type", "code");
        query.put("client_id", settings.clientId());
        query.put("redirect_uri", redirect.toString());
        query.put(
                "scope",
                Stream.concat(Stream.of("openid"), settings.scopes().stream())
                        .distinct()
                        .collect(Collectors.joining(" ")));
        query.put("state", pending.state());
        query.put("nonce", pending.nonce());
        query.put("code_challenge", Base64URL.encode(challenge).toString());
        query.put("code_challenge_method", "S256");
        return new Start(
                with(asking(() -> required("authorization_endpoint")), query),
                String.join(".", pending.state(), pending.nonce(), pending.verifier()));
    }

    /**
     * Finishes a sign-in.
     *
     * @param redirect as given to {@link #begin}
     * @param query the decoded parameters with which the browser came back
     * @throws TokenException when the person is not signed in; temporary if the provider cannot be asked
     */
    public SignedIn finish(URI redirect, String pending, Map<String, String> query) throws TokenException {
        Pending begun = Pending.parse(pending);
        String code = code(begun, query);
        return asking(() -> {
            Map<String, Object> tokens = redeem(code, redirect, begun);
            String idToken = JSONObjectUtils.getString(tokens, "id_token");
            if (idToken == null) {
                throw refused("the provider sent no ID token; allow the scope openid for this client");
            }
            // Keys that are fetched for each sign-in are never out of date.
            TokenCheck check = TokenCheck.ofIdTokens(settings.tokens(), provider.keys(discovery()));
            JWTClaimsSet claims = check.verified(idToken);
            requireOwn(claims, begun);
            TokenHolder holder = check.holder(completed(claims, tokens));
            if (!settings.allows(holder.user())) {
                throw refused("the person's name has a domain that is not in sign-in.oidc.domains; add your own there");
            }
            return new SignedIn(
                    holder.user(), holder.groups().stream().distinct().toList(), idToken);
        });
    }

    private String code(Pending begun, Map<String, String> query) throws TokenException {
        if (!isSame(begun.state(), query.getOrDefault("state", ""))) {
            throw refused("the answer belongs to another sign-in than the one that this browser began");
        }
        String issuer = settings.tokens().issuer().toString();
        if (!query.getOrDefault("iss", issuer).equals(issuer)) {
            throw refused("the answer comes from another issuer than " + issuer);
        }
        String code = query.get("code");
        if (code == null || query.containsKey("error")) {
            throw refused("the provider did not sign the person in: " + error(query));
        }
        return code;
    }

    private Map<String, Object> redeem(String code, URI redirect, Pending begun)
            throws IOException, InterruptedException, ParseException, TokenException {
        Map<String, String> form = new LinkedHashMap<>();
        form.put("grant_type", "authorization_code");
        form.put("code", code);
        form.put("redirect_uri", redirect.toString());
        form.put("code_verifier", begun.verifier());
        form.put("client_id", settings.clientId());
        HttpRequest.Builder request = HttpRequest.newBuilder(required("token_endpoint"))
                .header("Content-Type", "application/x-www-form-urlencoded");
        if (settings.secretFile().isPresent()) {
            String secret = SecretFile.read(settings.secretFile().get());
            if (discovery().get("token_endpoint_auth_methods_supported") instanceof List<?> methods
                    && !methods.contains("client_secret_basic")) {
                form.put("client_secret", secret);
            } else {
                byte[] pair = (encoded(settings.clientId()) + ":" + encoded(secret)).getBytes(StandardCharsets.UTF_8);
                request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
            }
        }
        KeySource.Answer answer = provider.send(
                request.POST(HttpRequest.BodyPublishers.ofString(encoded(form))).build());
        if (answer.status() == 400 || answer.status() == 401) {
            throw refused(
                    "the provider refuses the code or this client: " + error(JSONObjectUtils.parse(answer.body())));
        }
        return JSONObjectUtils.parse(answer.successful());
    }

    /** Section 3.1.3.7 of OpenID Connect Core, as far as it goes beyond the checks of every token. */
    private void requireOwn(JWTClaimsSet claims, Pending begun) throws TokenException {
        if (!(claims.getClaim("nonce") instanceof String nonce) || !isSame(begun.nonce(), nonce)) {
            throw refused("the ID token belongs to another sign-in");
        }
        Object party = claims.getClaim("azp");
        if ((party != null || claims.getAudience().size() > 1)
                && !settings.clientId().equals(party)) {
            throw refused("the ID token was issued to another client than " + settings.clientId());
        }
    }

    /** Many providers tell name and groups only at their UserInfo endpoint. */
    private JWTClaimsSet completed(JWTClaimsSet claims, Map<String, Object> tokens)
            throws IOException, InterruptedException, ParseException, TokenException {
        OidcSettings wanted = settings.tokens();
        boolean isComplete =
                claims.getClaim(wanted.userClaim()) != null && claims.getClaim(wanted.groupsClaim()) != null;
        Optional<URI> endpoint = endpoint("userinfo_endpoint");
        if (isComplete || endpoint.isEmpty()) {
            return claims;
        }
        if (!(tokens.get("access_token") instanceof String token) || !token.matches("[!-~]+")) {
            throw refused("the provider sent no access token for its UserInfo endpoint");
        }
        HttpRequest request = HttpRequest.newBuilder(endpoint.get())
                .header("Authorization", "Bearer " + token)
                .build();
        Map<String, Object> all =
                new LinkedHashMap<>(JSONObjectUtils.parse(provider.send(request).successful()));
        if (!claims.getSubject().equals(all.get("sub"))) {
            throw refused("the UserInfo endpoint describes another person than the ID token");
        }
        all.putAll(claims.toJSONObject());
        return JWTClaimsSet.parse(all);
    }

    /**
     * Returns where a browser goes to sign out at the provider; empty if that has no such page or cannot be asked.
     *
     * @param back where the provider sends the browser afterwards
     */
    public Optional<URI> signOut(Optional<String> idToken, URI back) {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("client_id", settings.clientId());
        query.put("post_logout_redirect_uri", back.toString());
        idToken.ifPresent(token -> query.put("id_token_hint", token));
        try {
            return asking(() -> endpoint("end_session_endpoint")).map(endpoint -> with(endpoint, query));
        } catch (TokenException e) {
            LOG.warn("a person stays signed in at the provider: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private URI required(String name) throws IOException, InterruptedException, ParseException {
        return endpoint(name).orElseThrow(() -> new IOException("the issuer names no " + name));
    }

    private Optional<URI> endpoint(String name) throws IOException, InterruptedException, ParseException {
        Optional<URI> endpoint = Optional.ofNullable(JSONObjectUtils.getURI(discovery(), name));
        if (endpoint.isPresent()) {
            KeySource.requireSafe(endpoint.get());
        }
        return endpoint;
    }

    private Map<String, Object> discovery() throws IOException, InterruptedException, ParseException {
        Optional<Discovery> fresh =
                known.filter(last -> System.nanoTime() - last.fetchedNanos() < DISCOVERY_KEPT.toNanos());
        if (fresh.isPresent()) {
            return fresh.get().document();
        }
        Map<String, Object> document = provider.discover();
        known = Optional.of(new Discovery(document, System.nanoTime()));
        return document;
    }

    private <T> T asking(Step<T> step) throws TokenException {
        String failed = "cannot use the provider " + settings.tokens().issuer() + ": ";
        try {
            return step.run();
        } catch (IOException e) {
            throw new TokenException(failed + e.getMessage(), true);
        } catch (ParseException e) {
            // The message of the cause could quote a token.
            throw new TokenException(failed + "its answer is not the JSON that OpenID Connect describes", true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TokenException(failed + "the gateway is stopping", true);
        }
    }

    /** The text comes from outside and goes to the log. */
    private static String error(Map<String, ?> answer) {
        String text = Stream.of("error", "error_description")
                .filter(answer::containsKey)
                .map(name -> String.valueOf(answer.get(name)).replaceAll("[^ -~]", " "))
                .collect(Collectors.joining(": "));
        return text.isEmpty() ? "it gives no reason" : text.substring(0, Math.min(text.length(), MAX_QUOTED));
    }

    private static TokenException refused(String reason) {
        return new TokenException(reason, false);
    }

    private static boolean isSame(String secret, String other) {
        return MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private static String random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64URL.encode(bytes).toString();
    }

    private static URI with(URI endpoint, Map<String, String> query) {
        return URI.create(endpoint + (endpoint.getRawQuery() == null ? "?" : "&") + encoded(query));
    }

    private static String encoded(Map<String, String> form) {
        return form.entrySet().stream()
                .map(field -> field.getKey() + "=" + encoded(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
