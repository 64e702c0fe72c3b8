package io.usher.node.gateway.portal.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.gateway.portal.tunnel.TunnelClient.Transport;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TunnelsTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(200);
    /** More than the kernel's buffers hold. */
    private static final long BUFFERED_BYTES = 24 << 20;

    /** PKT_TYPE_CLOSE_CHANNEL with ERROR_BAD_ARGUMENTS (MS-TSGU 2.2.10.23, 2.2.6). */
    private static final TunnelClient.Packet HOST_CLOSED =
            new TunnelClient.Packet(0x10, Buffer.buffer().appendIntLE(0xA0));

    private final long seed = Long.getLong("usher.test.seed", new Random().nextLong());
    private final Random random = new Random(seed);

    @AutoClose("shutdownNow")
    private final ExecutorService background = Executors.newCachedThreadPool();

    @TempDir
    private Path folder;

    private interface Sender {
        void write(byte[] bytes) throws IOException;
    }

    private TunnelFixture gateway() throws Exception {
        return new TunnelFixture(folder, new TunnelLimits(8, 8, 0, LONG, LONG, LONG));
    }

    private static void awaitNoTunnel(TunnelFixture gateway) {
        await().until(() -> gateway.metric("tunnels") == 0 && gateway.metric("tunnels_pending") == 0);
    }

    @ParameterizedTest
    @EnumSource
    void carriesBytesBothWaysWhereverFramesEnd(Transport transport) throws Exception {
        try (TunnelFixture gateway = gateway()) {
            TunnelClient client = gateway.open(transport);
            Socket host = gateway.connect(client);
            byte[] largest = new byte[0xFFFF];
            random.nextBytes(largest);

            client.send(ClientBytes.data(largest));
            Buffer more = ClientBytes.KEEP_ALIVE.copy().appendBuffer(ClientBytes.data(largest));
            for (int at = 0, end; at < more.length(); at = end) {
                end = Math.min(more.length(), at + 1 + random.nextInt(at < 30 ? 5 : 9_000));
                client.send(more.getBuffer(at, end));
            }
            assertThat(host.getInputStream().readNBytes(largest.length)).isEqualTo(largest);
            assertThat(host.getInputStream().readNBytes(largest.length))
                    .as("seed %d", seed)
                    .isEqualTo(largest);
            assertThat(gateway.metric("tunnels", transport.name().toLowerCase(Locale.ROOT)))
                    .isOne();

            host.getOutputStream().write(largest);
            host.close();
            Buffer arrived = Buffer.buffer();
            while (arrived.length() < largest.length) {
                Buffer body = client.next().orElseThrow().body();
                assertThat(body.getUnsignedShortLE(0))
                        .isEqualTo(body.length() - 2)
                        .isLessThanOrEqualTo(4086);
                arrived.appendBuffer(body, 2, body.length() - 2);
            }
            assertThat(arrived.getBytes()).isEqualTo(largest);
            assertThat(gateway.metric("tunnel_bytes", "to_client")).isEqualTo(largest.length);
            assertThat(client.next()).contains(HOST_CLOSED);
            client.send(ClientBytes.data(new byte[1])
                    .appendIntLE(0x11)
                    .appendIntLE(12)
                    .appendIntLE(0));
            assertThat(client.next()).isEmpty();
            assertThat(gateway.metric("tunnel_failures")).isZero();
            awaitNoTunnel(gateway);
        }
    }

    @Test
    void aClientGetsPastHostsThatRefuseOrCloseBeforeTheyAnswer() throws Exception {
        try (TunnelFixture gateway = new TunnelFixture(folder, TunnelLimits.DEFAULT)) {
            TunnelClient client = gateway.open(TunnelClient.Transport.WEBSOCKET);
            assertThat(client.present("third")).isZero();
            assertThat(client.openChannel("desk.example", 3389)).isZero();
            client.startRdp();
            try (Socket second = gateway.host.accept()) {
                assertThat(second.getInputStream().read()).isNotNegative();
            }

            gateway.acceptTicket().getOutputStream().write(1);

            assertThat(client.next()).isPresent();
            assertThat(gateway.metric("tunnel_failures")).isZero();
        }
    }

    @Test
    void connectsToTheHostOfTheTokenAndNotToTheOneThatTheClientNames() throws Exception {
        try (TunnelFixture gateway = gateway();
                ServerSocketChannel other =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            TunnelClient client = gateway.open(Transport.WEBSOCKET);
            assertThat(client.present("good")).isZero();
            assertThat(client.openChannel("127.0.0.1", other.socket().getLocalPort()))
                    .isZero();
            client.startRdp();

            Socket host = gateway.acceptTicket();
            other.configureBlocking(false);
            assertThat(other.accept()).isNull();

            assertThat(client.call(ClientBytes.CLOSE).getIntLE(0)).isZero();
            assertThat(host.getInputStream().read()).isNegative();
        }
    }

    @ParameterizedTest
    @EnumSource
    void tellsTheClientWhyItIsRefused(Transport transport) throws Exception {
        try (TunnelFixture gateway = gateway()) {
            List<TunnelClient> clients = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                clients.add(gateway.open(transport));
            }
            assertThat(clients.get(0).call(ClientBytes.handshake(0)).getIntLE(0))
                    .isEqualTo(0x800759E9);
            assertThat(clients.get(1).present("guessed")).isEqualTo(0x800759F8);
            assertThat(clients.get(2).present("bug")).isEqualTo(0x800759D8);
            assertThat(clients.get(3).present("down")).isZero();
            assertThat(clients.get(3).openChannel("desk.example", 3389)).isEqualTo(0x800759DD);

            for (TunnelClient client : clients) {
                assertThat(client.next()).isEmpty();
            }
            assertThat(List.of("no_token", "token_refused", "internal", "host_unreachable"))
                    .allMatch(reason -> gateway.metric("tunnel_failures", reason) == 1);
            awaitNoTunnel(gateway);
        }
    }

    @Test
    void endsATunnelThatSkipsAStepOrCarriesNoRdp() throws Exception {
        try (TunnelFixture gateway = gateway()) {
            Buffer data = ClientBytes.data("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            for (Buffer early : List.of(ClientBytes.AUTHORIZE, ClientBytes.createChannel("a", 1), data)) {
                TunnelClient client = gateway.open(Transport.WEBSOCKET);
                client.call(ClientBytes.HANDSHAKE);
                client.send(ClientBytes.createTunnel("slow").appendBuffer(early));
                assertThat(client.next()).isEmpty();
            }
            gateway.slowVerdict.complete(gateway.target());

            TunnelClient client = gateway.open(Transport.WEBSOCKET);
            assertThat(client.present("good")).isZero();
            assertThat(client.openChannel("desk.example", 3389)).isZero();
            client.send(data);

            assertThat(client.next()).isEmpty();
            assertThat(gateway.keep(gateway.host.accept()).getInputStream()).isEmpty();
            assertThat(gateway.metric("tunnel_failures", "protocol")).isEqualTo(4);
            awaitNoTunnel(gateway);
        }
    }

    @Test
    void endsATunnelWhoseClientDoesNotAnswerTheClosePacket() throws Exception {
        try (TunnelFixture gateway = gateway()) {
            TunnelClient client = gateway.open(Transport.WEBSOCKET);
            assertThat(client.present("good")).isZero();
            assertThat(client.openChannel("desk.example", 3389)).isZero();

            gateway.host.accept().close();

            assertThat(client.next()).contains(HOST_CLOSED);
            assertThat(client.next()).isEmpty();
            awaitNoTunnel(gateway);
        }
    }

    @ParameterizedTest
    @CsvSource({"ConId=%7B5c0e1f2a-77d1-4b0c-9a43-0d6f1b8e2c11%7D&AuthS=PAA, 101", "AuthS=PAA, 400", "ConId=%zz, 400"})
    void takesTheConnectionIdFromTheQuery(String query, int status) throws Exception {
        try (TunnelFixture gateway = gateway()) {
            Socket socket = gateway.keep(gateway.from("127.0.0.1").connect());
            String head = "RDG_OUT_DATA /remoteDesktopGateway/?" + query + " HTTP/1.1\r\nHost: desk.example\r\n";

            socket.getOutputStream().write((head + TunnelClient.UPGRADE + "\r\n").getBytes(StandardCharsets.US_ASCII));

            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 " + status);
        }
    }

    @Test
    void allowsAllRedirections() throws Exception {
        try (TunnelFixture gateway = gateway()) {
            TunnelClient client = gateway.open(Transport.WEBSOCKET);
            assertThat(client.present("good")).isZero();

            assertThat(client.call(ClientBytes.AUTHORIZE).getIntLE(8)).isEqualTo(0x80000000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void stopsReadingFromTheHostWhileTheClientDoesNotRead(Transport transport) throws Exception {
        try (TunnelFixture gateway = gateway()) {
            TunnelClient client = gateway.open(transport);
            Socket host = gateway.connect(client);

            long taken =
                    floodUntilStalled(host.getOutputStream()::write, () -> gateway.metric("tunnel_bytes", "to_client"));

            for (long arrived = 0; arrived <= taken; ) {
                arrived += client.next().orElseThrow().body().length() - 2;
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void stopsReadingFromTheClientWhileTheHostDoesNotRead(Transport transport) throws Exception {
        try (TunnelFixture gateway = gateway()) {
            TunnelClient client = gateway.open(transport);
            Socket host = gateway.connect(client);

            long taken = floodUntilStalled(
                    bytes -> client.send(ClientBytes.data(bytes)), () -> gateway.metric("tunnel_bytes", "to_host"));

            host.getInputStream().skipNBytes(taken + 1);
        }
    }

    /** Keeps writing, and returns how much the gateway has taken when it takes no more. */
    private long floodUntilStalled(Sender sender, LongSupplier taken) {
        Future<?> flood = background.submit(() -> {
            while (true) {
                sender.write(new byte[1 << 15]);
            }
        });
        AtomicLong last = new AtomicLong();
        await().atMost(LONG)
                .failFast(() -> flood.isDone() || last.get() > BUFFERED_BYTES)
                .during(Duration.ofMillis(400))
                .until(() -> {
                    long now = taken.getAsLong();
                    return last.getAndSet(now) == now && now > 1 << 16;
                });
        return last.get();
    }

    @Test
    void sendsKeepAlivesAndOutlivesTheIdleTimeoutOfTheWebServer() throws Exception {
        try (TunnelFixture gateway = new TunnelFixture(folder, new TunnelLimits(8, 8, 0, LONG, LONG, SHORT))) {
            TunnelClient client = gateway.open(Transport.TWO_CONNECTIONS);
            Socket host = gateway.connect(client);

            for (long i = 0;
                    i < Duration.ofSeconds(TunnelFixture.IDLE_SECONDS + 1).dividedBy(SHORT);
                    i++) {
                assertThat(client.next().orElseThrow().type()).isEqualTo(13);
            }
            client.send(ClientBytes.data(new byte[] {42}));

            assertThat(host.getInputStream().read()).isEqualTo(42);
            client.close();
            assertThat(host.getInputStream().read()).isNegative();
        }
    }

    @Test
    void answersPingsAndAcceptsTheSubprotocolOfMicrosoftsClientForIos() throws Exception {
        try (TunnelFixture gateway = gateway()) {
            Socket socket = gateway.keep(gateway.from("127.0.0.1").connect());
            String headers = TunnelClient.UPGRADE + "Sec-WebSocket-Protocol: binary\r\n";
            assertThat(TunnelClient.ask(socket, "RDG_OUT_DATA", "1", headers))
                    .containsIgnoringCase("sec-websocket-protocol: binary");

            TunnelClient client = gateway.open(Transport.WEBSOCKET);
            client.sendFrame(0x89, Buffer.buffer("a"));
            assertThat(client.rawBytes(3)).containsExactly(0x8A, 1, 'a');
        }
    }

    @Test
    void endsATunnelThatPresentsNoTokenInTime() throws Exception {
        try (TunnelFixture gateway = new TunnelFixture(folder, new TunnelLimits(8, 8, 0, SHORT, LONG, LONG))) {
            assertThat(gateway.open(Transport.WEBSOCKET).next()).isEmpty();
            Socket half = gateway.keep(gateway.from("127.0.0.1").connect());
            TunnelClient.ask(half, "RDG_OUT_DATA", "1", TunnelClient.EMPTY);
            assertThat(half.getInputStream().readAllBytes()).hasSize(10);

            assertThat(gateway.metric("tunnel_failures", "timeout")).isEqualTo(2);
            awaitNoTunnel(gateway);
        }
    }

    @Test
    void endsATunnelThatDoesNotConnectInTime() throws Exception {
        try (TunnelFixture gateway = new TunnelFixture(folder, new TunnelLimits(8, 8, 0, LONG, SHORT, LONG))) {
            assertThat(gateway.open(Transport.WEBSOCKET).next()).isEmpty();
            assertThat(gateway.metric("tunnel_failures", "timeout")).isOne();
        }
    }

    @Test
    void limitsTheTunnelsThatHaveNotAuthenticated() throws Exception {
        try (TunnelFixture gateway = new TunnelFixture(folder, new TunnelLimits(2, 1, 0, LONG, LONG, LONG))) {
            TunnelClient first = gateway.open(Transport.WEBSOCKET);
            assertThat(status(gateway, "127.0.0.1", "RDG_OUT_DATA", TunnelClient.UPGRADE))
                    .isEqualTo(503);
            assertThat(status(gateway, "127.0.0.2", "RDG_OUT_DATA", TunnelClient.EMPTY))
                    .isEqualTo(200);
            assertThat(status(gateway, "127.0.0.3", "RDG_OUT_DATA", TunnelClient.UPGRADE))
                    .isEqualTo(503);

            assertThat(first.present("good")).isZero();

            assertThat(status(gateway, "127.0.0.3", "RDG_OUT_DATA", TunnelClient.UPGRADE))
                    .isEqualTo(101);
        }
    }

    @Test
    void letsOnlyOneConnectionOfTheSameAddressJoinATunnel() throws Exception {
        try (TunnelFixture gateway = gateway()) {
            assertThat(status(gateway, "127.0.0.1", "RDG_IN_DATA", TunnelClient.EMPTY))
                    .isEqualTo(400);
            Socket out = gateway.keep(gateway.from("127.0.0.1").connect());
            TunnelClient.ask(out, "RDG_OUT_DATA", "1", TunnelClient.EMPTY);
            assertThat(status(gateway, "127.0.0.2", "RDG_IN_DATA", TunnelClient.CHUNKED))
                    .isEqualTo(400);

            Socket in = gateway.keep(gateway.from("127.0.0.1").connect());
            TunnelClient.request(in, "RDG_IN_DATA", "1", TunnelClient.CHUNKED);
            in.getOutputStream()
                    .write(Buffer.buffer("e\r\n")
                            .appendBuffer(ClientBytes.HANDSHAKE)
                            .getBytes());
            assertThat(out.getInputStream().readNBytes(11)).endsWith(2);

            assertThat(status(gateway, "127.0.0.1", "RDG_IN_DATA", TunnelClient.CHUNKED))
                    .isEqualTo(400);
            in.close();
            awaitNoTunnel(gateway);
        }
    }

    private static int status(TunnelFixture gateway, String from, String method, String headers) throws IOException {
        String head = TunnelClient.ask(gateway.keep(gateway.from(from).connect()), method, "1", headers);
        return Integer.parseInt(head.substring(9, 12));
    }
}
