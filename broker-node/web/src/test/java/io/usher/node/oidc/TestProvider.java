package io.usher.node.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID Connect provider over HTTPS on a free port, with one confidential client that may use any redirect address.
 * Its form has the fields {@code #username} and {@code #password} and the button {@code #sign-in}, and is shown at each
 * sign-in. Browsers must be told to accept its certificate.
 */
public final class TestProvider implements AutoCloseable {
    static final String CLIENT = "usher-portal";
    static final String SECRET = "s3cret: with + and %";

    private static final String FORM = """
            <!doctype html><html lang="en"><title>Test provider</title><form method="post">
            <label>Name <input id="username" name="username"></label>
            <label>Password <input id="password" name="password" type="password"></label>
            <button id="sign-in">Sign in</button></form></html>
            """;

    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final TestCertificate certificate;
    private final URI issuer;
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();
    private final Map<String, Grant> codes = new ConcurrentHashMap<>();
    private final Map<String, Account> accessTokens = new ConcurrentHashMap<>();
    private final Map<String, String> refreshTokens = new ConcurrentHashMap<>();
    private final AtomicInteger signOuts = new AtomicInteger();
    private volatile ECKey signing = newKey();
    private volatile ECKey published = signing;
    private volatile UnaryOperator<JWTClaimsSet.Builder> idTokens = UnaryOperator.identity();
    private volatile boolean refusesUserInfo;
    private volatile List<String> scopes = List.of("openid");
    private volatile boolean signsWithSecret;
    private volatile int refusalStatus = 400;
    private volatile boolean issuesRefreshTokens = true;
    private volatile boolean issuesAccessTokens = true;

    private record Account(String name, String password, List<String> groups) {
        JWTClaimsSet.Builder claims() {
            return new JWTClaimsSet.Builder()
                    .subject("id-of-" + name)
                    .claim("preferred_username", name)
                    .claim("groups", groups);
        }
    }

    private record Grant(Account account, Map<String, String> request) {}

    private interface Page {
        void serve(HttpExchange exchange) throws IOException;
    }

    private TestProvider(String host, String name, TestCertificate certificate) throws IOException {
        this.certificate = certificate;
        Files.writeString(secretFile(), SECRET + "\n");
        server = HttpsServer.create(new InetSocketAddress(host, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
        // Browsers open connections that they do not use yet.
        server.setExecutor(threads);
        issuer = URI.create("https://" + name + ":" + server.getAddress().getPort());
        Map<String, Page> pages = Map.of(
                "/.well-known/openid-configuration", this::describe,
                "/keys", exchange -> json(exchange, 200, new JWKSet(published).toJSONObject()),
                "/authorize", this::authorize,
                "/token", this::token,
                "/userinfo", this::userInfo,
                "/sign-out", this::signOut);
        pages.forEach((path, page) -> server.createContext(path, page::serve));
        server.start();
    }

    /**
     * Starts it without people.
     *
     * @param host an IPv4 address of this machine
     * @param folder gets the files that {@link #yaml} names
     */
    public static TestProvider start(String host, Path folder) throws IOException, GeneralSecurityException {
        return new TestProvider(host, host, TestCertificate.of(host, folder));
    }

    /** The same on loopback, under a name that only a proxy resolves. */
    public static TestProvider named(String name, Path folder) throws IOException, GeneralSecurityException {
        return new TestProvider("127.0.0.1", name, TestCertificate.of(name, folder));
    }

    /** Adds a person. */
    public TestProvider user(String name, String password, String... groups) {
        accounts.put(name, new Account(name, password, List.of(groups)));
        return this;
    }

    /** Removes a person, whose refresh tokens then fail. */
    void remove(String name) {
        accounts.remove(name);
    }

    public URI issuer() {
        return issuer;
    }

    /** How many browsers have come to its end-session endpoint. */
    public int signOuts() {
        return signOuts.get();
    }

    /** The section {@code oidc} of a gateway's configuration, indented to stand below {@code sign-in:}. */
    public String yaml() {
        return """
                  oidc:
                    issuer: %s
                    ca: %s
                    client-id: %s
                    client-secret-file: %s
                """.formatted(issuer, authority(), CLIENT, secretFile());
    }

    /** The same as arguments of {@code usher site config set}. */
    public String settings() {
        return "KEY.issuer=%s KEY.client-id=%s --from-file KEY.ca=%s --from-file KEY.client-secret=%s"
                .replace("KEY", "sign-in.oidc")
                .formatted(issuer, CLIENT, authority(), secretFile());
    }

    public Path authority() {
        return certificate.authority();
    }

    public Path secretFile() {
        return certificate.folder().resolve("oidc.secret");
    }

    public void changeIdTokens(UnaryOperator<JWTClaimsSet.Builder> change) {
        idTokens = change;
    }

    /** As AD FS does for the access tokens of most clients. */
    void refuseUserInfo() {
        refusesUserInfo = true;
    }

    void refuseRefreshesWith(int status) {
        refusalStatus = status;
    }

    void listScopes(String... supported) {
        scopes = List.of(supported);
    }

    void issueNoRefreshTokens() {
        issuesRefreshTokens = false;
    }

    /** As Azure AD B2C does unless a scope names an API. */
    void issueNoAccessTokens() {
        issuesAccessTokens = false;
    }

    void signWithSecret() {
        signsWithSecret = true;
    }

    void signWithNewKey(boolean isPublished) {
        signing = newKey();
        published = isPublished ? signing : published;
    }

    private void describe(HttpExchange exchange) throws IOException {
        json(
                exchange,
                200,
                Map.of(
                        "issuer", issuer.toString(),
                        "jwks_uri", issuer + "/keys",
                        "authorization_endpoint", issuer + "/authorize",
                        "token_endpoint", issuer + "/token",
                        "userinfo_endpoint", issuer + "/userinfo",
                        "scopes_supported", scopes,
                        "end_session_endpoint", issuer + "/sign-out"));
    }

    private void authorize(HttpExchange exchange) throws IOException {
        Map<String, String> request = fields(exchange.getRequestURI().getRawQuery());
        if (!CLIENT.equals(request.get("client_id"))
                || !"code".equals(request.get("response_type"))
                || !"S256".equals(request.get("code_challenge_method"))
                || !request.getOrDefault("scope", "").startsWith("openid")) {
            json(exchange, 400, Map.of("error", "invalid_request"));
            return;
        }
        Map<String, String> typed = posted(exchange);
        Account account = accounts.get(typed.getOrDefault("username", ""));
        if (account == null || !account.password().equals(typed.get("password"))) {
            answer(exchange, 200, "text/html", FORM);
            return;
        }
        String code = UUID.randomUUID().toString();
        codes.put(code, new Grant(account, request));
        redirect(
                exchange,
                request.get("redirect_uri") + "?code=" + code + "&state="
                        + URLEncoder.encode(request.getOrDefault("state", ""), UTF_8));
    }

    private void token(HttpExchange exchange) throws IOException {
        Map<String, String> form = posted(exchange);
        String pair = CLIENT + ":" + URLEncoder.encode(SECRET, UTF_8);
        if (!authorization(exchange).equals("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)))) {
            json(exchange, 401, Map.of("error", "invalid_client"));
            return;
        }
        // As Okta does.
        if (form.containsKey("client_id")) {
            json(exchange, 400, Map.of("error", "invalid_request"));
            return;
        }
        if ("refresh_token".equals(form.get("grant_type"))) {
            refresh(exchange, form.getOrDefault("refresh_token", ""));
            return;
        }
        Grant grant = codes.remove(form.getOrDefault("code", ""));
        byte[] proof = Hashing.sha256()
                .hashString(form.getOrDefault("code_verifier", ""), UTF_8)
                .asBytes();
        if (grant == null
                || !Base64URL.encode(proof).toString().equals(grant.request().get("code_challenge"))
                || !form.getOrDefault("redirect_uri", "").equals(grant.request().get("redirect_uri"))) {
            json(exchange, 400, Map.of("error", "invalid_grant"));
            return;
        }
        issue(exchange, grant);
    }

    /** A refresh token works once. */
    private void refresh(HttpExchange exchange, String token) throws IOException {
        Optional<Account> account =
                Optional.ofNullable(refreshTokens.remove(token)).map(accounts::get);
        if (account.isEmpty()) {
            json(exchange, refusalStatus, Map.of("error", "invalid_grant"));
        } else {
            issue(exchange, new Grant(account.get(), Map.of()));
        }
    }

    private void issue(HttpExchange exchange, Grant grant) throws IOException {
        String refresh = UUID.randomUUID().toString();
        refreshTokens.put(refresh, grant.account().name());
        String access = UUID.randomUUID().toString();
        accessTokens.put("Bearer " + access, grant.account());
        json(
                exchange,
                200,
                Map.of(
                        "token_type",
                        "Bearer",
                        issuesAccessTokens ? "access_token" : "unused",
                        access,
                        issuesRefreshTokens ? "refresh_token" : "ignored",
                        refresh,
                        "id_token",
                        idToken(grant)));
    }

    private String idToken(Grant grant) throws IOException {
        JWTClaimsSet.Builder claims = grant.account()
                .claims()
                .issuer(issuer.toString())
                .audience(CLIENT)
                .issueTime(Date.from(Instant.now()))
                .expirationTime(Date.from(Instant.now().plusSeconds(300)))
                .claim("nonce", grant.request().get("nonce"));
        SignedJWT token = new SignedJWT(
                new JWSHeader(signsWithSecret ? JWSAlgorithm.HS256 : JWSAlgorithm.ES256),
                idTokens.apply(claims).build());
        try {
            token.sign(signsWithSecret ? new MACSigner(SECRET.repeat(2)) : new ECDSASigner(signing));
        } catch (JOSEException e) {
            throw new IOException(e);
        }
        return token.serialize();
    }

    private void userInfo(HttpExchange exchange) throws IOException {
        Account account = accessTokens.get(authorization(exchange));
        if (account == null || refusesUserInfo) {
            json(exchange, 401, Map.of("error", "invalid_token"));
        } else {
            json(exchange, 200, account.claims().build().toJSONObject());
        }
    }

    private void signOut(HttpExchange exchange) throws IOException {
        signOuts.incrementAndGet();
        redirect(
                exchange, fields(exchange.getRequestURI().getRawQuery()).getOrDefault("post_logout_redirect_uri", "/"));
    }

    private static String authorization(HttpExchange exchange) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                .orElse("");
    }

    private static Map<String, String> posted(HttpExchange exchange) throws IOException {
        return fields(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    }

    /** The fields of a query or a form. */
    static Map<String, String> fields(@Nullable String text) {
        Map<String, String> fields = new HashMap<>();
        for (String field : text == null ? new String[0] : text.split("&", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
        }
        return fields;
    }

    private static void redirect(HttpExchange exchange, String location) throws IOException {
        exchange.getResponseHeaders().set("Location", location);
        answer(exchange, 303, "text/plain", "See other");
    }

    private static void json(HttpExchange exchange, int status, Map<String, ?> body) throws IOException {
        answer(exchange, status, "application/json", JSONObjectUtils.toJSONString(body));
    }

    private static void answer(HttpExchange exchange, int status, String type, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("every Java platform must have elliptic curves", e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
