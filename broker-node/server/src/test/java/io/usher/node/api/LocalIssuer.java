package io.usher.node.api;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An issuer of tokens on loopback: discovery, keys, and tokens of any kind. */
final class LocalIssuer implements AutoCloseable {

    static final String AUDIENCE = "usher";

    private final HttpServer server;
    private final AtomicInteger fetches = new AtomicInteger();
    private volatile ECKey key;
    private volatile boolean offersOtherProtocols;
    private volatile String furtherKeys = "";

    LocalIssuer() throws IOException, JOSEException {
        key = newKey("first");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answer("/.well-known/openid-configuration", () -> {
            return "{\"issuer\":\"" + uri() + "\",\"jwks_uri\":\"" + uri() + "/keys\"}";
        });
        answer("/keys", () -> {
            fetches.incrementAndGet();
            return "{\"keys\":[" + furtherKeys + key.toPublicJWK().toJSONString() + "]}";
        });
        server.start();
    }

    private void answer(String path, java.util.function.Supplier<String> body) {
        server.createContext(path, exchange -> {
            offersOtherProtocols |= exchange.getRequestHeaders().containsKey("Upgrade");
            byte[] bytes = body.get().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    int fetches() {
        return fetches.get();
    }

    /** The most fetches since a moment of {@link System#nanoTime}: a broker pauses for two seconds after each. */
    static int maxFetchesSince(long began) {
        return 3 + (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) / 2;
    }

    static ECKey newKey(@Nullable String id) throws JOSEException {
        return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
    }

    /** From now on another key signs, and the one before is no longer there. Without an id tokens do not name it. */
    void rotate(@Nullable String id) throws JOSEException {
        key = newKey(id);
    }

    /** Publishes another key beside its own. */
    void publish(String json) {
        furtherKeys = json + ",";
    }

    /** Whether a request offered to go on with something else than HTTP/1.1. */
    boolean wasOfferedOtherProtocols() {
        return offersOtherProtocols;
    }

    String token(String user, String... groups) throws JOSEException {
        return token(key, user, claims -> claims.claim("groups", List.of(groups)));
    }

    String tokenWith(String claim, Object value) throws JOSEException {
        return token(key, "anna", claims -> claims.claim(claim, value));
    }

    String token(ECKey signer, String user, UnaryOperator<JWTClaimsSet.Builder> other) throws JOSEException {
        return token(signer, JOSEObjectType.JWT.getType(), user, other);
    }

    String token(ECKey signer, String type, String user, UnaryOperator<JWTClaimsSet.Builder> other)
            throws JOSEException {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(uri().toString())
                .audience(AUDIENCE)
                .subject("s-" + user)
                .claim("preferred_username", user)
                .expirationTime(Date.from(Instant.now().plus(Duration.ofMinutes(5))));
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .type(new JOSEObjectType(type))
                        .keyID(signer.getKeyID())
                        .build(),
                other.apply(claims).build());
        token.sign(new ECDSASigner(signer));
        return token.serialize();
    }

    ECKey key() {
        return key;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
