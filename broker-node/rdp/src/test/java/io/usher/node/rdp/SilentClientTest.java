package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SilentClientTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Test
    void isAskedInTimeWhetherItIsThere() throws Exception {
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ListenerSettings.Limits limits = new ListenerSettings.Limits(TIMEOUT, TIMEOUT, TIMEOUT, 4, 8, 1);
        try (RdpListener door = RdpListener.open(
                        listen, AcceptedClients.DEFAULT, limits, 4, (routing, client) -> new CompletableFuture<>());
                Socket client =
                        new Socket(door.address().getAddress(), door.address().getPort())) {
            await().until(() -> door.counters().open() == 1);

            assertThat(secondsUntilAsked(client)).isBetween(1L, Sockets.SILENCE.toSeconds());
        }
    }

    @Test
    void isToldInTimeThatItsHostIsGone() throws Exception {
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ListenerSettings.Limits limits = new ListenerSettings.Limits(TIMEOUT, TIMEOUT, TIMEOUT, 4, 8, 1);
        try (SessionHostStub sessionHost = new SessionHostStub()) {
            Direction inside = new Direction.To(
                    "s-1-0", new Direction.Way(List.of(sessionHost.address()), Optional.empty()), wasAnswered -> {});
            try (RdpListener door = RdpListener.open(
                            listen,
                            AcceptedClients.DEFAULT,
                            limits,
                            4,
                            (routing, client) -> CompletableFuture.completedFuture(inside));
                    Socket client = new Socket(
                            door.address().getAddress(), door.address().getPort())) {
                RdpBytes.write(client, RdpBytes.request("any", RdpBytes.NEGOTIATION));
                try (Socket host = sessionHost.nextArrival()) {
                    // Until the host's kernel has confirmed the first packet, another timer runs.
                    await().untilAsserted(() ->
                            assertThat(secondsUntilAsked(host)).isBetween(1L, Sockets.SILENCE.toSeconds()));
                }
            }
        }
    }

    /** As Linux tells of the door's end of the connection: a timer of kind 2, in hundredths of a second. */
    private static long secondsUntilAsked(Socket other) throws IOException {
        Pattern end = Pattern.compile(
                ":%04X [0-9A-F]+:%04X 01 \\S+ 02:([0-9A-F]+) ".formatted(other.getPort(), other.getLocalPort()));
        String connections = Files.readString(Path.of("/proc/net/tcp")) + Files.readString(Path.of("/proc/net/tcp6"));
        Matcher found = end.matcher(connections);
        assertThat(found.find()).as("a timer in %s", connections).isTrue();
        return Long.parseLong(found.group(1), 16) / 100;
    }
}
