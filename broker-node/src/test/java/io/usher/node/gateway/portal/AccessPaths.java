package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.usher.client.ChannelSettings;
import io.usher.node.gateway.portal.rdp.BrowserBytes;
import io.usher.node.gateway.portal.tunnel.TunnelClient;
import io.usher.node.gateway.process.GatewayProcess;
import io.usher.node.rdp.FirstPacket;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.testing.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A gateway of a {@link MemorySite}, with a client and a signed-in user for each way to a desktop. */
final class AccessPaths implements AutoCloseable {

    /** Sharing is last, so that its periodic check comes after those of the others. */
    enum Way {
        TAB,
        TUNNEL,
        BY_NAME,
        GRPC,
        SHARING;

        String user() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A client that has reached the host. */
    record Connection(CompletableFuture<?> end) {}

    final MemorySite site;
    private final int port = FreePorts.next(1);
    private final String origin = "https://127.0.0.1:" + port;
    private GatewayProcess gateway;
    private final HttpClient browser;
    private final ExecutorService readers = Executors.newCachedThreadPool();
    private final Map<Way, String> cookies = new EnumMap<>(Way.class);
    private final String fileToken;
    private final String watchedSession;

    AccessPaths(Path folder) throws Exception {
        site = new MemorySite(folder);
        gateway = GatewayProcess.start(site.gateway(
                "portal: {listen: '127.0.0.1:%d', resource: desk, certificate: %s/portal.crt, key: %s/portal.key}"
                        .formatted(port, folder, folder)));
        browser = HttpClient.newBuilder().sslContext(site.tls.context).build();
        site.broker.usher("role grant client user:grpc");
        site.broker.usher("role grant operator user:sharing");
        for (Way way : Way.values()) {
            site.addAccount(way.user());
            signIn(way, way.user());
        }
        String file = post(Way.TUNNEL, "rdp-file", JsonObject.of("resource", "desk"))
                .orElseThrow()
                .getString("file");
        fileToken = file.substring(file.lastIndexOf(':') + 1).strip();
        watchedSession = site.openShareableDesktop();
    }

    void signIn(Way way, String user) throws Exception {
        cookies.put(
                way,
                PortalFixture.cookie(
                        send(way, "sign-in", JsonObject.of("user", user, "password", MemorySite.PASSWORD)), "usher"));
    }

    void restartWithoutDirectory() throws IOException {
        gateway.close();
        gateway = GatewayProcess.start(site.gatewayWithoutDirectory());
    }

    /** Connects with what the user already has: a cookie, a file, a name or a token. Empty if that is refused. */
    Optional<Connection> connect(Way way) throws Exception {
        return switch (way) {
            case TAB -> tab(way, post(way, "launch", JsonObject.of("resource", "desk")));
            case TUNNEL -> tunnel();
            case BY_NAME -> rdp(port, "Cookie: mstshash=" + way.user());
            case GRPC -> grpc();
            case SHARING -> sharing();
        };
    }

    private Optional<Connection> sharing() throws Exception {
        JsonObject request = JsonObject.of(
                "session", watchedSession, "attempt", UUID.randomUUID().toString());
        return tab(
                Way.SHARING,
                await().atMost(MemorySite.LIMIT)
                        .until(
                                () -> post(Way.SHARING, "shadow", request),
                                answer -> answer.isEmpty() || answer.get().containsKey("launch")));
    }

    private Optional<Connection> tab(Way way, Optional<JsonObject> granted) throws IOException {
        if (granted.isEmpty()) {
            return Optional.empty();
        }
        TabClient tab = new TabClient(browser, port, origin, Objects.requireNonNull(cookies.get(way)));
        tab.send(BrowserBytes.request(granted.get().getString("launch")));
        tab.connect();
        return Optional.of(new Connection(CompletableFuture.anyOf(tab.reason, tab.closed)));
    }

    private Optional<Connection> tunnel() throws IOException {
        var route = new TunnelClient.Route(site.tls.context.getSocketFactory(), port, "127.0.0.1");
        TunnelClient client = TunnelClient.open(route, TunnelClient.Transport.WEBSOCKET, "");
        if (client.present(fileToken) == 0) {
            assertThat(client.openChannel("h1", 3389)).isZero();
            client.startRdp();
        }
        return follow(client, client::skipPacket);
    }

    private Optional<Connection> grpc() throws IOException {
        String cookie = Objects.requireNonNull(cookies.get(Way.GRPC));
        String token = cookie.substring(cookie.indexOf('=') + 1, cookie.indexOf('.'));
        var request = AssignSessionRequest.newBuilder()
                .setUser(Way.GRPC.user())
                .setResource("resources/desk")
                .build();
        var call = site.client.callAsync(
                SessionServiceGrpc.getAssignSessionMethod(),
                request,
                MemorySite.LIMIT,
                ChannelSettings.token(() -> token));
        try {
            return rdp(
                    site.host.port(),
                    call.toCompletableFuture().join().getAssignment().getTicket());
        } catch (CompletionException e) {
            assertThat(Status.fromThrowable(e).getCode())
                    .isIn(Status.Code.PERMISSION_DENIED, Status.Code.UNAUTHENTICATED, Status.Code.FAILED_PRECONDITION);
            return Optional.empty();
        }
    }

    private Optional<Connection> rdp(int to, String routing) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), to);
        socket.getOutputStream().write(FirstPacket.offeringTls(routing));
        return follow(socket, () -> socket.getInputStream().read() >= 0);
    }

    private interface Input {
        /** Waits for data, and returns false at the end. */
        boolean skip() throws IOException;
    }

    private Optional<Connection> follow(Closeable client, Input input) throws IOException {
        if (!input.skip()) {
            client.close();
            return Optional.empty();
        }
        Runnable drain = () -> {
            try (client) {
                while (input.skip()) {
                    // Only the end matters.
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return Optional.of(new Connection(CompletableFuture.runAsync(drain, readers)));
    }

    Optional<JsonObject> post(Way way, String route, JsonObject body) throws Exception {
        HttpResponse<String> response = send(way, route, body);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 401, 403, 404, 409);
        return response.statusCode() == 200 ? Optional.of(new JsonObject(response.body())) : Optional.empty();
    }

    private HttpResponse<String> send(Way way, String route, JsonObject body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(origin + "/api/" + route))
                .headers(
                        "origin",
                        origin,
                        "user-agent",
                        "Mozilla/5.0 (Windows NT 10.0; Win64; x64)",
                        "content-type",
                        "application/json",
                        "cookie",
                        cookies.getOrDefault(way, "a=b"))
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        gateway.close();
        site.close();
        readers.shutdown();
    }
}
