package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.FoundSite;
import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.gateway.GatewayId;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.GetPortalIdentityRequest;
import io.usher.proto.v1.GetPortalIdentityResponse;
import io.usher.proto.v1.RegisterGatewayRequest;
import io.usher.proto.v1.SetSharedAddressRequest;
import io.usher.proto.v1.SetSharedAddressResponse;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import io.usher.proto.v1.VirtualIpStatus;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A site changes from multicast to unicast only as a whole. */
class UnicastVrrpTest {
    private static final String ADDRESS = "10.0.0.100";
    private final ApiFixture api = new ApiFixture();
    private final SharedAddressServiceGrpc.SharedAddressServiceBlockingStub service =
            SharedAddressServiceGrpc.newBlockingStub(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void anUpgradedSiteSwitchesAllItsGatewaysAtOnce() {
        api.broker.apply(new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS, FeatureLevel.FLOOR));
        register("g1", "10.0.0.1");
        register("g2", "192.168.0.2", "10.0.0.2");
        api.broker.apply(new SetSharedAddress(ADDRESS, 7, false));
        assertThat(identity().getSharedAddress().getUnicast()).isFalse();
        api.broker.apply(new MarkGatewayDown(new GatewayId("g2")));

        api.broker.apply(new RaiseFeatureLevel(FeatureLevel.highest()));

        assertThat(identity().getSharedAddress().getUnicast()).isTrue();
        assertThat(identity().getSharedAddress().getRouterId()).isEqualTo(7);
        assertThat(identity().getVrrpPeersList()).containsExactly("10.0.0.1", "10.0.0.2");
    }

    @Test
    void aNewAddressHasUnicast() {
        api.furnish();
        register("g1", "10.0.0.1");

        set(ADDRESS);

        assertThat(identity().getSharedAddress().getUnicast()).isTrue();
    }

    private void register(String name, String... addresses) {
        var request = RegisterGatewayRequest.newBuilder();
        request.getGatewayBuilder()
                .setName("gateways/" + name)
                .setPortalAddress("0.0.0.0:443")
                .getVirtualIpBuilder()
                .setState(VirtualIpStatus.State.STATE_STANDBY)
                .addSubnets("10.0.0.0/24")
                .addAllAddresses(List.of(addresses));
        GatewayServiceGrpc.newBlockingStub(api.channel).registerGateway(request.build());
    }

    private SetSharedAddressResponse set(String address) {
        return service.setSharedAddress(SetSharedAddressRequest.newBuilder()
                .setSharedAddress(SharedAddress.newBuilder().setVirtualIp(address))
                .build());
    }

    private GetPortalIdentityResponse identity() {
        return service.getPortalIdentity(GetPortalIdentityRequest.newBuilder().build());
    }
}
