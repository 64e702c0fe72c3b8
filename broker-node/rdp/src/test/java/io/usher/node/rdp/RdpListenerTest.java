package io.usher.node.rdp;

import static io.usher.node.rdp.RdpBytes.NEGOTIATION;
import static io.usher.node.rdp.RdpBytes.assertClosed;
import static io.usher.node.rdp.RdpBytes.read;
import static io.usher.node.rdp.RdpBytes.request;
import static io.usher.node.rdp.RdpBytes.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RdpListenerTest {
    private static final String WITHOUT_TOKEN = "030000130ee00000000000" + NEGOTIATION;
    private static final ListenerSettings.Limits LIMITS = new ListenerSettings.Limits(
            Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofSeconds(10), 4, 8, 1);
    private static final ListenerSettings.Limits SHORT_TIMEOUTS = new ListenerSettings.Limits(
            Duration.ofSeconds(10), Duration.ofMillis(150), Duration.ofSeconds(10), 4, 8, 1);
    private static final AtomicLong LEFT = new AtomicLong();

    private final SessionHostStub sessionHost;
    private Optional<RdpListener> listener = Optional.empty();

    RdpListenerTest() throws IOException {
        sessionHost = new SessionHostStub();
    }

    @AfterEach
    void stop() throws IOException {
        listener.ifPresent(RdpListener::close);
        sessionHost.close();
    }

    @Test
    void splicesAClientWhoseTokenIsGoodAndKeepsTheTokenToItself() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket client = connect();
                Socket host = arrive(client, "good")) {
            assertThat(read(host, 19)).isEqualTo(WITHOUT_TOKEN);

            write(host, "0102030405");
            assertThat(read(client, 5)).isEqualTo("0102030405");
            write(client, "0607");
            assertThat(read(host, 2)).isEqualTo("0607");
            assertThat(counters().admittedTotal()).isEqualTo(1);
            assertThat(counters().waiting()).isZero();
        }
        await().untilAsserted(() -> assertThat(counters().open()).isZero());
    }

    @Test
    void endsTheClientWhenTheHostEndsAfterTheLastByte() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket client = connect()) {
            Socket host = arrive(client, "good");
            read(host, 19);
            write(host, "FF");
            host.close();

            assertThat(read(client, 1)).isEqualTo("ff");
            assertClosed(client);
        }
    }

    @Test
    void endsTheHostConnectionWhenTheClientLeaves() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        Socket client = connect();
        try (Socket host = arrive(client, "good")) {
            read(host, 19);
            long before = LEFT.get();
            client.close();

            assertClosed(host);
            await().untilAsserted(() -> assertThat(LEFT.get()).isEqualTo(before + 1));
        }
    }

    @Test
    void closesWithoutAnAnswerThatAClientCouldTakeForAWantOfTls() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket client = connect()) {
            write(client, request("bad", NEGOTIATION));

            assertClosed(client);
        }
        assertThat(counters().refusedTotal()).isEqualTo(Map.of("unknown", 1L));
        assertThat(sessionHost.arrivals()).isEmpty();
    }

    @Test
    void refusesAClientThatNamesOnlyItsUser() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket client = connect()) {
            write(client, request("Cookie: mstshash=good", NEGOTIATION));

            assertClosed(client);
        }
        assertThat(counters().refusedTotal()).isEqualTo(Map.of("no_ticket", 1L));
    }

    @Test
    void closesGarbageAndEarlyBytesAndCountsThem() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket garbage = connect();
                Socket early = connect()) {
            write(garbage, "474554202f0d0a");
            assertClosed(garbage);
            write(early, request("good", NEGOTIATION) + "00");
            assertClosed(early);
        }
        assertThat(counters().refusedTotal()).isEqualTo(Map.of("not_rdp", 1L, "too_early", 1L));
    }

    @Test
    void closesAClientThatIsTooSlowWithItsFirstPacket() throws Exception {
        open(
                new ListenerSettings.Limits(
                        Duration.ofMillis(150), Duration.ofSeconds(10), Duration.ofSeconds(10), 4, 8, 1),
                RdpListenerTest::acceptGood);
        try (Socket client = connect()) {
            write(client, "0300");

            assertClosed(client);
        }
        assertThat(counters().refusedTotal()).isEqualTo(Map.of("first_packet_late", 1L));
    }

    @Test
    void refusesWhenTheDoorkeeperFailsOrSaysNothing() throws Exception {
        open(
                SHORT_TIMEOUTS,
                (token, client) -> token.equals("fail")
                        ? CompletableFuture.failedFuture(new IllegalStateException("planned"))
                        : new CompletableFuture<>());
        try (Socket failing = connect();
                Socket silent = connect()) {
            write(failing, request("fail", NEGOTIATION));
            write(silent, request("wait", NEGOTIATION));

            assertClosed(failing);
            assertClosed(silent);
        }
        assertThat(counters().refusedTotal()).isEqualTo(Map.of("no_decision", 2L));
    }

    @Test
    void tellsThatAClientLeftWhoseAdmissionCameTooLate() throws Exception {
        CompletableFuture<Admission> late = new CompletableFuture<>();
        CompletableFuture<Boolean> left = new CompletableFuture<>();
        open(SHORT_TIMEOUTS, (token, client) -> late);
        try (Socket client = connect()) {
            write(client, request("good", NEGOTIATION));
            assertClosed(client);
        }

        late.complete(new Admission.Admitted("s-1-0", left::complete));
        assertThat(left.get(10, TimeUnit.SECONDS)).as("was answered").isFalse();
    }

    @Test
    void closesFurtherConnectionsWhileTooManyWait() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        Socket one = connect();
        try (Socket two = connect();
                Socket three = connectFrom("127.0.0.2");
                Socket four = connectFrom("127.0.0.2")) {
            await().untilAsserted(() -> assertThat(counters().waiting()).isEqualTo(4));
            try (Socket five = connectFrom("127.0.0.3")) {
                assertClosed(five);
            }
            one.close();
            await().untilAsserted(() -> assertThat(counters().waiting()).isEqualTo(3));
            try (Socket host = arrive(two, "good")) {
                assertThat(read(host, 19)).isEqualTo(WITHOUT_TOKEN);
            }
            assertThat(three.isConnected() && four.isConnected()).isTrue();
        }
        assertThat(counters().refusedTotal()).containsEntry("full", 1L);
    }

    @Test
    void keepsHalfOfTheRoomForOtherAddresses() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket one = connect();
                Socket two = connect();
                Socket three = connect()) {
            assertClosed(three);
            assertThat(counters().refusedTotal()).containsOnly(Map.entry("too_many_of_address", 1L));
            try (Socket other = connectFrom("127.0.0.2");
                    Socket host = arrive(other, "good")) {
                assertThat(read(host, 19)).isEqualTo(WITHOUT_TOKEN);
            }
            assertThat(one.isConnected() && two.isConnected()).isTrue();
        }
    }

    @Test
    void letsOthersInWhileOneAddressOpensConnectionsAndSaysNothing() throws Exception {
        Direction inside = new Direction.To(
                "s-1-0", new Direction.Way(List.of(sessionHost.address()), Optional.empty()), wasAnswered -> {});
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        listener = Optional.of(RdpListener.open(
                listen,
                AcceptedClients.DEFAULT,
                LIMITS,
                2,
                (routing, client) -> CompletableFuture.completedFuture(inside)));
        try (Socket silent = connect();
                Socket next = connect()) {
            await().untilAsserted(() -> assertThat(counters().waiting()).isEqualTo(2));
            try (Socket third = connect()) {
                assertClosed(third);
            }
            try (Socket other = connectFrom("127.0.0.2");
                    Socket host = arrive(other, "any")) {
                assertThat(read(host, 19)).isEqualTo(WITHOUT_TOKEN);
            }
            // Who is spliced makes room for another one of the address.
            try (Socket host = arrive(next, "any")) {
                assertThat(read(host, 19)).isEqualTo(WITHOUT_TOKEN);
                try (Socket third = connect()) {
                    await().untilAsserted(() -> assertThat(counters().waiting()).isEqualTo(2));
                    assertThat(silent.isConnected() && third.isConnected()).isTrue();
                }
            }
        }
        assertThat(counters().refusedTotal()).containsEntry("too_many_of_address", 1L);
    }

    @Test
    void givesTheSessionHostOneConnectionAtATime() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        try (Socket first = connect();
                Socket second = connect();
                Socket hostOfFirst = arrive(first, "good")) {
            write(second, request("good", NEGOTIATION));
            await().untilAsserted(() -> assertThat(counters().admittedTotal()).isEqualTo(2));
            assertThat(sessionHost.arrivals().poll(200, TimeUnit.MILLISECONDS)).isNull();

            write(hostOfFirst, "00");

            try (Socket hostOfSecond = sessionHost.nextArrival()) {
                assertThat(read(hostOfSecond, 19)).isEqualTo(WITHOUT_TOKEN);
            }
        }
    }

    @Test
    void goesOnWithTheNextClientWhenOneLeavesInItsTurn() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        Socket first = connect();
        try (Socket hostOfFirst = arrive(first, "good");
                Socket second = connect()) {
            write(second, request("good", NEGOTIATION));
            await().untilAsserted(() -> assertThat(counters().admittedTotal()).isEqualTo(2));
            first.close();

            try (Socket hostOfSecond = sessionHost.nextArrival()) {
                assertThat(read(hostOfSecond, 19)).isEqualTo(WITHOUT_TOKEN);
            }
            assertThat(hostOfFirst.isConnected()).isTrue();
        }
    }

    @Test
    void closesWhenTheSessionHostIsDown() throws Exception {
        // This guide sends everybody on, though others were refused there.
        Direction inside = new Direction.To(
                "s-1-0", new Direction.Way(List.of(sessionHost.address()), Optional.empty()), wasAnswered -> {});
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        listener = Optional.of(RdpListener.open(
                listen,
                AcceptedClients.DEFAULT,
                LIMITS,
                4,
                (routing, client) -> CompletableFuture.completedFuture(inside)));
        sessionHost.close();
        try (Socket client = connect();
                Socket next = connect()) {
            write(client, request("good", NEGOTIATION));
            assertClosed(client);
            // Its turn is over: the next one gets its own answer.
            write(next, request("good", NEGOTIATION));
            assertClosed(next);
        }
        assertThat(counters().refusedTotal()).isEqualTo(Map.of("session_host_down", 2L));
    }

    @Test
    void readsNoFasterFromTheHostThanTheClientTakes() throws Exception {
        open(LIMITS, RdpListenerTest::acceptGood);
        long total = 96L << 20;
        AtomicLong written = new AtomicLong();
        try (Socket client = connect();
                Socket host = arrive(client, "good")) {
            read(host, 19);
            Thread writer = new Thread(() -> writeNumbers(host, total, written));
            writer.start();
            // The sockets' own buffers fill, then nothing moves.
            long[] before = {-1};
            await().pollInterval(Duration.ofMillis(300))
                    .until(() -> written.get() > 0 && written.get() == exchange(before, written.get()));
            assertThat(written.get()).isLessThan(total / 2);

            DataInputStream in = new DataInputStream(client.getInputStream());
            byte[] block = new byte[1 << 16];
            for (long number = 0; number < total / block.length; number++) {
                in.readFully(block);
                assertThat(block[0]).isEqualTo((byte) number);
                assertThat(block[block.length - 1]).isEqualTo((byte) number);
            }
            writer.join();
            assertThat(written.get()).isEqualTo(total);
        }
    }

    @Test
    void saysWhereItCouldNotListen() {
        ListenerSettings taken =
                new ListenerSettings(sessionHost.address(), sessionHost.address(), AcceptedClients.DEFAULT, LIMITS);

        assertThatThrownBy(() ->
                        RdpListener.open(taken, RdpListenerTest::acceptGood).close())
                .isInstanceOf(IOException.class)
                .hasMessageContaining(String.valueOf(sessionHost.address().getPort()));
    }

    private static long exchange(long[] cell, long value) {
        long before = cell[0];
        cell[0] = value;
        return before;
    }

    private static void writeNumbers(Socket host, long total, AtomicLong written) {
        byte[] block = new byte[1 << 16];
        try {
            for (long number = 0; number < total / block.length; number++) {
                java.util.Arrays.fill(block, (byte) number);
                host.getOutputStream().write(block);
                written.addAndGet(block.length);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static CompletionStage<Admission> acceptGood(String token, InetSocketAddress client) {
        return CompletableFuture.completedFuture(
                token.equals("good")
                        ? new Admission.Admitted("s-1-0", wasAnswered -> LEFT.incrementAndGet())
                        : new Admission.Refused(new Reason.Other("unknown")));
    }

    private void open(ListenerSettings.Limits limits, TicketPolicy doorkeeper) throws IOException {
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        listener = Optional.of(RdpListener.open(
                new ListenerSettings(listen, sessionHost.address(), AcceptedClients.DEFAULT, limits), doorkeeper));
    }

    private ListenerCounters counters() {
        return listener.orElseThrow().counters();
    }

    private Socket connect() throws IOException {
        InetSocketAddress address = listener.orElseThrow().address();
        return new Socket(address.getAddress(), address.getPort());
    }

    private Socket connectFrom(String client) throws IOException {
        InetSocketAddress address = listener.orElseThrow().address();
        return new Socket(address.getAddress(), address.getPort(), InetAddress.getByName(client), 0);
    }

    private Socket arrive(Socket client, String token) throws IOException, InterruptedException {
        write(client, request(token, NEGOTIATION));
        return sessionHost.nextArrival();
    }
}
