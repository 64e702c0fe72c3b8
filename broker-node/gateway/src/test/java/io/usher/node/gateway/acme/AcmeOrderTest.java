package io.usher.node.gateway.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.usher.client.SiteClient;
import io.usher.node.config.AcmeSettings;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ServerCertificate;
import io.usher.node.web.OutboundProxy;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;

/** Renewal information on the wire, which Debian's Pebble lacks. The CA on loopback refuses every order. */
class AcmeOrderTest {
    private static final String START = "2030-01-01T00:00:00Z";
    private static final String END = "2030-01-03T00:00:00Z";

    private final List<String> queried = new CopyOnWriteArrayList<>();
    private final List<String> replaced = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void namesTheReplacedCertificateWhereTheCaAcceptsThat(boolean hasAri, @TempDir Path folder) throws Exception {
        Credentials issued = Authority.create("CA", Instant.now(), Duration.ofDays(2))
                .issue(
                        new Holder("desk", List.of(), List.of("desk.example")),
                        Purpose.SERVER,
                        Instant.now(),
                        Duration.ofDays(1));
        ServerCertificate current = ServerCertificate.of(List.of(issued.certificate()), issued.key());
        HttpServer ca = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String address = "127.0.0.1:" + ca.getAddress().getPort();
        serve(ca, "http://" + address, hasAri);
        AcmeSettings settings = new AcmeSettings(
                URI.create("http://" + address + "/directory"),
                List.of("desk.example"),
                Optional.empty(),
                Optional.empty());
        try (SiteClient brokers = SiteClient.to(address).build()) {
            AcmeOrder order = new AcmeOrder(
                    settings,
                    folder.resolve("account.key"),
                    new SiteChallenges(brokers, List.of()),
                    OutboundProxy.DIRECT);

            assertThat(order.renewalWindow(current).map(window -> window.start() + " " + window.end()))
                    .isEqualTo(hasAri ? Optional.of(START + " " + END) : Optional.empty());
            assertThatThrownBy(() -> order.order(Optional.of(current))).isInstanceOf(AcmeRateLimitedException.class);
            assertThat(replaced).isEqualTo(hasAri ? List.of(queried.get(0), "") : List.of(""));
        } finally {
            ca.stop(0);
        }
    }

    private void serve(HttpServer ca, String url, boolean hasAri) {
        JsonObject directory =
                JsonObject.of("newNonce", url + "/nonce", "newAccount", url + "/account", "newOrder", url + "/order");
        if (hasAri) {
            directory.put("renewalInfo", url + "/ari");
        }
        ca.createContext("/directory", exchange -> reply(exchange, 200, directory));
        ca.createContext("/nonce", exchange -> reply(exchange, 200, JsonObject.of()));
        ca.createContext("/account", exchange -> {
            exchange.getResponseHeaders().add("Location", url + "/account/1");
            reply(exchange, 200, JsonObject.of("status", "valid"));
        });
        ca.createContext("/ari/", exchange -> {
            queried.add(exchange.getRequestURI().getPath().substring("/ari/".length()));
            reply(exchange, 200, JsonObject.of("suggestedWindow", JsonObject.of("start", START, "end", END)));
        });
        ca.createContext("/order", exchange -> {
            JsonObject signed =
                    Buffer.buffer(exchange.getRequestBody().readAllBytes()).toJsonObject();
            String id = signed.getBuffer("payload").toJsonObject().getString("replaces", "");
            replaced.add(id);
            String error = id.isEmpty() ? "rateLimited" : "alreadyReplaced";
            reply(exchange, id.isEmpty() ? 429 : 409, JsonObject.of("type", "urn:ietf:params:acme:error:" + error));
        });
        ca.start();
    }

    private static void reply(HttpExchange exchange, int status, JsonObject body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Replay-Nonce", "bm9uY2U");
            exchange.getResponseHeaders()
                    .add("Content-Type", status == 200 ? "application/json" : "application/problem+json");
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : 0);
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.toBuffer().getBytes());
            }
        }
    }
}
