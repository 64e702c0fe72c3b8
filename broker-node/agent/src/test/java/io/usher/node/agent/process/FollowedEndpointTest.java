package io.usher.node.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import io.usher.node.config.Address;
import io.usher.node.wire.LocalAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowedEndpointTest {

    @TempDir
    private Path directory;

    private List<LocalAddress> addresses = List.of(on("eth0", "10.0.0.5"), on("eth1", "10.0.1.5"));

    @Test
    void followsItsInterfaceAndReturns() {
        FollowedEndpoint endpoint = start("10.0.0.5:3389");
        assertThat(endpoint.get()).isEqualTo("10.0.0.5:3389");

        addresses = List.of(on("eth1", "10.0.1.5"), on("eth0", "fd00::9"), on("eth0", "192.168.7.9"));
        assertThat(endpoint.get()).isEqualTo("192.168.7.9:3389");

        addresses = List.of();
        assertThat(endpoint.get()).isEqualTo("192.168.7.9:3389");

        addresses = List.of(on("eth0", "192.168.7.9"), on("eth0", "10.0.0.5"));
        assertThat(endpoint.get()).isEqualTo("10.0.0.5:3389");
    }

    @Test
    void followsAChangeWhileTheMachineWasOffEvenToAnotherInterface() {
        assertThat(start("10.0.0.5:3389").get()).isEqualTo("10.0.0.5:3389");

        addresses = List.of(on("docker0", "172.17.0.1"), on("ens18", "10.0.0.77"));

        assertThat(start("10.0.0.5:3389").get()).isEqualTo("10.0.0.77:3389");
    }

    @Test
    void keepsNamesAndAddressesThatTheMachineNeverHad() {
        assertThat(start("10.0.0.5:3389").get()).isEqualTo("10.0.0.5:3389");

        for (String other : List.of("10.9.9.9:3389", "h1.example:3389", "127.0.0.2:3389")) {
            assertThat(start(other).get()).isEqualTo(other);
        }
    }

    private FollowedEndpoint start(String configured) {
        return new FollowedEndpoint(
                Address.parse(configured), Optional.of(directory.resolve("interface")), () -> addresses);
    }

    private static LocalAddress on(String device, String address) {
        return new LocalAddress(device, InetAddresses.forString(address));
    }
}
