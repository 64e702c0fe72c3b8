package io.usher.node.gateway.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.AddressRange;
import io.usher.node.wire.Subnet;
import io.usher.proto.v1.SharedAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class VirtualIpTest {
    private static final Subnet OWN = new Subnet("eth0", new AddressRange("10.0.0.0/24"), "10.0.0.2");
    private static final SharedAddress MULTICAST =
            SharedAddress.newBuilder().setVirtualIp("10.0.0.100").setRouterId(7).build();
    private static final SharedAddress UNICAST =
            MULTICAST.toBuilder().setUnicast(true).build();

    @Test
    void anUpgradedGatewayStaysInTheMulticastGroupOfTheOthers() {
        assertThat(VirtualIp.request(MULTICAST, OWN, List.of())).contains("10.0.0.100 7 eth0\n");
    }

    @Test
    void aGatewayTakesPartOnlyOnceTheOthersCanKnowOfIt() {
        assertThat(VirtualIp.request(UNICAST, OWN, List.of("10.0.0.1"))).isEmpty();
        assertThat(VirtualIp.request(UNICAST, OWN, List.of("10.0.0.1", "10.0.0.2", "10.0.0.3")))
                .contains("10.0.0.100 7 eth0 10.0.0.2\n10.0.0.1 10.0.0.3\n");
    }
}
