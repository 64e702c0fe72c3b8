package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class HostRouterTest {

    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<String> asked = new CopyOnWriteArrayList<>();

    @Test
    void admitsNobodyWhileTheSessionHostIsDown() throws Exception {
        InetSocketAddress sessionHost = free();
        HostRouter router = router(sessionHost);
        Direction.To first = (Direction.To) direct(router, "first");

        first.listener().foundNobody();

        assertThat(direct(router, "second")).isEqualTo(new Direction.Away(GatewayReason.SESSION_HOST_DOWN, ""));
        assertThat(asked).containsExactly("first", "first found nobody", "second was turned away");
        try (ServerSocket back = new ServerSocket(sessionHost.getPort(), 5, sessionHost.getAddress())) {
            assertThat(direct(router, "second"))
                    .as("it takes connections and says nothing")
                    .isEqualTo(new Direction.Away(GatewayReason.SESSION_HOST_DOWN, ""));
            var second = router.direct(new Routing.Token("second"), CLIENT).toCompletableFuture();
            var another = router.direct(new Routing.Token("another"), CLIENT).toCompletableFuture();
            back.accept().close();
            try (Socket trial = back.accept()) {
                assertThat(RdpBytes.read(trial, 19)).isEqualTo("030000130ee000000000000100080003000000");
                RdpBytes.write(trial, "03");
                assertThat(second.get(10, TimeUnit.SECONDS)).isInstanceOf(Direction.To.class);
                assertThat(another.get(10, TimeUnit.SECONDS)).isInstanceOf(Direction.To.class);
            }
        }
        // It is not tried again before it refuses somebody.
        assertThat(direct(router, "third")).isInstanceOf(Direction.To.class);
        assertThat(asked).contains("second", "another", "third");
    }

    @Test
    void admitsNobodyElseAfterTheSessionHostSaidNothing() throws Exception {
        Duration brief = Duration.ofSeconds(1);
        ListenerSettings.Limits limits = new ListenerSettings.Limits(Duration.ofSeconds(10), brief, brief, 4, 8, 1);
        try (ServerSocket hanging = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                RdpListener door = RdpListener.open(
                        new ListenerSettings(ANY_PORT, address(hanging), AcceptedClients.DEFAULT, limits),
                        new Keeper())) {
            for (String ticket : List.of("first", "second")) {
                try (Socket client = connect(door)) {
                    RdpBytes.write(client, RdpBytes.request(ticket, RdpBytes.NEGOTIATION));
                    RdpBytes.assertClosed(client);
                }
            }
            assertThat(asked).containsExactly("first", "first found nobody", "first left", "second was turned away");
            assertThat(door.counters().refusedTotal())
                    .isEqualTo(Map.of("session_host_late", 1L, "session_host_down", 1L));
        }
    }

    @Test
    void admitsOthersOnceTheSessionHostHasAnsweredSomebodyAgain() throws Exception {
        HostRouter router = router(free());
        Direction.To first = (Direction.To) direct(router, "first");
        Direction.To second = (Direction.To) direct(router, "second");

        first.listener().foundNobody();
        second.listener().answered();

        assertThat(second.listener().isInVain().toCompletableFuture().get(10, TimeUnit.SECONDS))
                .isFalse();
        assertThat(direct(router, "third")).isInstanceOf(Direction.To.class);
    }

    @Test
    void sparesOthersTheWayAfterAClientGaveUpUnanswered() throws Exception {
        Duration limit = Duration.ofSeconds(3);
        ListenerSettings.Limits limits = new ListenerSettings.Limits(Duration.ofSeconds(10), limit, limit, 4, 8, 1);
        try (ServerSocket hanging = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                RdpListener door = RdpListener.open(
                        new ListenerSettings(ANY_PORT, address(hanging), AcceptedClients.DEFAULT, limits),
                        new Keeper());
                Socket next = connect(door)) {
            try (Socket first = connect(door)) {
                RdpBytes.write(first, RdpBytes.request("first", RdpBytes.NEGOTIATION));
                hanging.accept();
                RdpBytes.write(next, RdpBytes.request("next", RdpBytes.NEGOTIATION));
                await().until(() -> door.counters().admittedTotal() == 2);
                // It waits for its turn meanwhile.
                await().pollDelay(Duration.ofMillis(1100)).until(() -> true);
            }

            RdpBytes.assertClosed(next);
            await().until(() -> asked.contains("next left"));
            assertThat(asked)
                    .containsExactly(
                            "first", "next", "first found nobody", "first left", "next found nobody", "next left");
        }
    }

    @Test
    void takesASessionHostThatHangsUpForOneWhereNobodyIs() throws Exception {
        ListenerSettings.Limits limits = ListenerSettings.Limits.DEFAULT;
        try (ServerSocket broken = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                RdpListener door = RdpListener.open(
                        new ListenerSettings(ANY_PORT, address(broken), AcceptedClients.DEFAULT, limits),
                        new Keeper());
                Socket client = connect(door)) {
            RdpBytes.write(client, RdpBytes.request("first", RdpBytes.NEGOTIATION));
            broken.accept().close();

            RdpBytes.assertClosed(client);
            await().until(() -> asked.contains("first left"));
            assertThat(asked).containsExactly("first", "first found nobody", "first left");
        }
    }

    @Test
    void sendsNothingToASessionHostThatIsNotTrusted() throws Exception {
        TicketPolicy policy = new Keeper() {
            @Override
            public CompletableFuture<Void> verify(InetSocketAddress local, InetSocketAddress sessionHost) {
                return CompletableFuture.failedFuture(new IOException("a user has the port"));
            }
        };
        try (SessionHostStub impostor = new SessionHostStub();
                RdpListener door = RdpListener.open(
                        new ListenerSettings(
                                ANY_PORT, impostor.address(), AcceptedClients.DEFAULT, ListenerSettings.Limits.DEFAULT),
                        policy);
                Socket client = connect(door)) {
            RdpBytes.write(client, RdpBytes.request("first", RdpBytes.NEGOTIATION));
            try (Socket accepted = impostor.nextArrival()) {
                RdpBytes.assertClosed(accepted);
            }
            assertThat(asked).contains("first found nobody");
        }
    }

    private static InetSocketAddress address(ServerSocket socket) {
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    private static Socket connect(RdpListener door) throws IOException {
        return new Socket(door.address().getAddress(), door.address().getPort());
    }

    private HostRouter router(InetSocketAddress sessionHost) {
        return new HostRouter(sessionHost, new Keeper(), Duration.ofSeconds(1));
    }

    private static Direction direct(HostRouter router, String ticket)
            throws InterruptedException, ExecutionException, TimeoutException {
        return router.direct(new Routing.Token(ticket), CLIENT)
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    private static InetSocketAddress free() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next(1));
    }

    private class Keeper implements TicketPolicy {
        @Override
        public CompletableFuture<Admission> admit(String token, InetSocketAddress client) {
            asked.add(token);
            return CompletableFuture.completedFuture(new Admission.Admitted("s-1-0", new ConnectionListener() {
                @Override
                public void foundNobody() {
                    asked.add(token + " found nobody");
                }

                @Override
                public void left(boolean wasAnswered) {
                    asked.add(token + " left");
                }
            }));
        }

        @Override
        public void turnedAway(String token) {
            asked.add(token + " was turned away");
        }
    }
}
