package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitingClientsTest {

    @Test
    void aFloodUsesUpTheReserveButNotTheAllowanceOfOthers() throws Exception {
        InetAddress flood = InetAddress.getByName("192.0.2.1");
        InetAddress office = InetAddress.getByName("192.0.2.2");
        WaitingClients clients = new WaitingClients(2, 5);

        assertThat(admitted(clients, flood)).isEqualTo(7);
        assertThat(admitted(clients, office)).isEqualTo(2);

        IntStream.range(0, 7).forEach(connection -> clients.left(flood));
        assertThat(admitted(clients, office)).isEqualTo(5);
    }

    private static long admitted(WaitingClients clients, InetAddress address) {
        return IntStream.range(0, 100).filter(attempt -> clients.enter(address)).count();
    }
}
