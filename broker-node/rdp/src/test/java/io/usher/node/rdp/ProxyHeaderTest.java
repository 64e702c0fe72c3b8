package io.usher.node.rdp;

import static io.usher.node.rdp.RdpBytes.NEGOTIATION;
import static io.usher.node.rdp.RdpBytes.assertClosed;
import static io.usher.node.rdp.RdpBytes.request;
import static io.usher.node.rdp.RdpBytes.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.usher.core.model.AddressRange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients behind a load balancer, which is at 127.0.0.1. */
@Timeout(30)
class ProxyHeaderTest {
    private static final String PROXY_2 = "0d0a0d0a000d0a515549540a";
    private static final String VERSION_1 = HexFormat.of()
            .formatHex("PROXY TCP4 192.0.2.7 10.0.0.5 50123 3389\r\n".getBytes(StandardCharsets.US_ASCII));

    private final List<InetSocketAddress> asked = new CopyOnWriteArrayList<>();

    private RdpListener open() throws IOException {
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        AcceptedClients accepted = new AcceptedClients(false, List.of(new AddressRange("127.0.0.1")));
        Duration timeout = Duration.ofSeconds(5);
        ListenerSettings.Limits limits = new ListenerSettings.Limits(timeout, timeout, timeout, 256, 4096, 2);
        return RdpListener.open(listen, accepted, limits, 2, (routing, client) -> {
            asked.add(client);
            return new CompletableFuture<>();
        });
    }

    private static Socket connect(RdpListener door, String from) throws IOException {
        return new Socket(door.address().getAddress(), door.address().getPort(), InetAddress.getByName(from), 0);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 192.0.2.7, 50123",
        PROXY_2 + "2111000c" + "c0000207" + "0a000005" + "c3cb0d3d" + ", 192.0.2.7, 50123",
        PROXY_2 + "21210024" + "20010db8000000000000000000000007" + "20010db8000000000000000000000001" + "c3cb0d3d"
                + ", 2001:db8::7, 50123",
    })
    void takesTheAddressThatTheBalancerNames(String header, String address, int port) throws Exception {
        try (RdpListener door = open();
                Socket balancer = connect(door, "127.0.0.1")) {
            write(balancer, (header.isEmpty() ? VERSION_1 : header) + request("Cookie: mstshash=a", NEGOTIATION));

            await().until(() -> !asked.isEmpty());
            assertThat(asked).containsExactly(new InetSocketAddress(InetAddress.getByName(address), port));
        }
    }

    @Test
    void countsThoseWhoWaitByTheirOwnAddresses() throws Exception {
        try (RdpListener door = open();
                Socket one = connect(door, "127.0.0.1");
                Socket two = connect(door, "127.0.0.1");
                Socket three = connect(door, "127.0.0.1");
                Socket other = connect(door, "127.0.0.1")) {
            String first = request("Cookie: mstshash=a", NEGOTIATION);
            for (Socket client : List.of(one, two)) {
                write(client, VERSION_1 + first);
            }
            await().until(() -> asked.size() == 2);
            write(three, VERSION_1 + first);
            assertClosed(three);
            write(other, PROXY_2 + "2111000c" + "c0000208" + "0a000005" + "c3cb0d3d" + first);
            await().until(() -> asked.size() == 3);

            assertThat(door.counters().refusedTotal()).isEqualTo(Map.of("too_many_of_address", 1L));
        }
    }

    @Test
    void takesNobodysWordButTheBalancers() throws Exception {
        try (RdpListener door = open();
                Socket liar = connect(door, "127.0.0.2");
                Socket balancer = connect(door, "127.0.0.1")) {
            write(liar, VERSION_1 + request("Cookie: mstshash=a", NEGOTIATION));
            assertClosed(liar);
            write(balancer, request("Cookie: mstshash=a", NEGOTIATION));
            assertClosed(balancer);

            await().until(() -> door.counters().refusedTotal().equals(Map.of("not_rdp", 1L, "proxy_header", 1L)));
        }
        assertThat(asked).isEmpty();
    }

    @Test
    void refusesEveryBrokenHeaderOrWaitsForTheRestOfIt() {
        Random random = new Random(20261223);
        byte[][] good = {
            HexFormat.of().parseHex(VERSION_1),
            HexFormat.of().parseHex(PROXY_2 + "2111000c" + "c0000207" + "0a000005" + "c3cb0d3d")
        };
        for (int round = 0; round < 20_000; round++) {
            byte[] header = good[random.nextInt(good.length)].clone();
            for (int change = random.nextInt(4); change > 0; change--) {
                header[random.nextInt(header.length)] = (byte) random.nextInt();
            }
            byte[] bytes = Arrays.copyOf(header, header.length + 4);
            ListenerCounters counters = new ListenerCounters();
            EmbeddedChannel channel = new Client(counters);

            channel.writeInbound(Unpooled.wrappedBuffer(bytes));

            // What comes behind a header, or nothing: the header itself is never taken for a first packet.
            ByteBuf passed = channel.readInbound();
            boolean isRefused = counters.refusedTotal().containsKey("proxy_header");
            assertThat(passed == null || passed.readableBytes() <= bytes.length - 16)
                    .isTrue();
            assertThat(isRefused).isEqualTo(!channel.isOpen());
            channel.finishAndReleaseAll();
        }
    }

    /** A connection of the balancer's that exists in memory alone. */
    private static final class Client extends EmbeddedChannel {
        Client(ListenerCounters counters) {
            super(
                    new HAProxyMessageDecoder(ProxyHeaderHandler.MAXIMUM_FACTS),
                    new ProxyHeaderHandler(() -> true, new Refusals(counters)));
        }

        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
    }
}
