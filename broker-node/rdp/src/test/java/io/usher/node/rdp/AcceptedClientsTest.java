package io.usher.node.rdp;

import static io.usher.node.rdp.RdpBytes.assertClosed;
import static io.usher.node.rdp.RdpBytes.read;
import static io.usher.node.rdp.RdpBytes.request;
import static io.usher.node.rdp.RdpBytes.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class AcceptedClientsTest {
    private final List<String> tickets = new CopyOnWriteArrayList<>();

    private RdpListener open(SessionHostStub sessionHost, AcceptedClients accepted) throws IOException {
        InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ListenerSettings settings =
                new ListenerSettings(listen, sessionHost.address(), accepted, ListenerSettings.Limits.DEFAULT);
        return RdpListener.open(settings, (token, client) -> {
            tickets.add(token);
            return CompletableFuture.completedFuture(new Admission.Admitted("s-1-0", wasAnswered -> {}));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0100080000000000"})
    void refusesAClientThatOffersNoTlsAndLeavesItItsTicket(String negotiation) throws Exception {
        try (SessionHostStub sessionHost = new SessionHostStub();
                RdpListener door = open(sessionHost, AcceptedClients.DEFAULT);
                Socket client =
                        new Socket(door.address().getAddress(), door.address().getPort())) {
            write(client, request("ticket", negotiation));

            assertClosed(client);
            assertThat(door.counters().refusedTotal()).isEqualTo(Map.of("no_tls", 1L));
        }
        assertThat(tickets).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0100080000000000"})
    void letsAClientInWithoutTlsWhereThatIsAllowed(String negotiation) throws Exception {
        try (SessionHostStub sessionHost = new SessionHostStub();
                RdpListener door = open(sessionHost, new AcceptedClients(true, List.of()));
                Socket client =
                        new Socket(door.address().getAddress(), door.address().getPort())) {
            write(client, request("ticket", negotiation));
            try (Socket host = sessionHost.nextArrival()) {
                assertThat(read(host, 11 + negotiation.length() / 2)).endsWith("e00000000000" + negotiation);
            }
        }
        assertThat(tickets).containsExactly("ticket");
    }
}
