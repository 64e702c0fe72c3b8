package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.Direction;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What a stock client does after each kind of refusal: it may try again, and always with TLS. A try without it would
 * show as a refusal for {@code no_tls}.
 */
@Stories
@Tag("desktops")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class RefusedClientStories {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ListenerSettings.Limits BRIEF =
            new ListenerSettings.Limits(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(1), 8, 8, 8);

    private final DesktopLab lab;

    RefusedClientStories(HostLab hosts) {
        lab = hosts.machines();
    }

    @Test
    void staysWithTlsWhenItIsRefused() throws IOException {
        Direction away = new Direction.Away(GatewayReason.PERMISSION_DENIED, "");

        assertStaysWithTls("permission_denied", (routing, client) -> CompletableFuture.completedFuture(away));
    }

    @Test
    void staysWithTlsWhenTheBrokersAreSilent() throws IOException {
        assertStaysWithTls("no_decision", (routing, client) -> new CompletableFuture<>());
    }

    @Test
    void staysWithTlsWhenTheSessionHostIsSilent() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            assertStaysWithTls("session_host_late", to(silent));
        }
    }

    @Test
    void staysWithTlsWhenTheSessionHostIsDown() throws IOException {
        ServerSocket closed = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Router guide = to(closed);
        closed.close();

        assertStaysWithTls("session_host_down", guide);
    }

    @Test
    void staysWithTlsWhenTheSessionHostHangsUp() throws IOException {
        try (ServerSocket hangingUp = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Thread host = new Thread(() -> hangUpOnEverybody(hangingUp));
            host.setDaemon(true);
            host.start();

            assertStaysWithTls("session_host_down", to(hangingUp));
        }
    }

    private void assertStaysWithTls(String reason, Router guide) throws IOException {
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (RdpListener door = RdpListener.open(listen, AcceptedClients.DEFAULT, BRIEF, 8, guide)) {
            lab.openOnLoopback(
                            HostLab.ALICE,
                            List.of("/v:127.0.0.1:" + door.address().getPort(), "/u:alice"))
                    .awaitEnd(LIMIT);

            assertThat(door.counters().refusedTotal()).containsOnlyKeys(reason);
        }
    }

    private static Router to(ServerSocket host) {
        Direction inside = new Direction.To(
                "s-1-0",
                new Direction.Way(List.of((InetSocketAddress) host.getLocalSocketAddress()), Optional.empty()),
                wasAnswered -> {});
        return (routing, client) -> CompletableFuture.completedFuture(inside);
    }

    private static void hangUpOnEverybody(ServerSocket host) {
        try {
            while (true) {
                Socket client = host.accept();
                assertThat(client.getInputStream().read()).isEqualTo(3);
                client.close();
            }
        } catch (IOException e) {
            assertThat(host.isClosed()).isTrue();
        }
    }
}
