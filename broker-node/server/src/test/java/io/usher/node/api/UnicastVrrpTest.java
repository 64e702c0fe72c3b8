package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.gateway.GatewayId;
import io.usher.node.api.gateway.SharedAddressStatus;
import io.usher.node.replication.Freshness;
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

/** A site changes from multicast to unicast only as a whole, and only when an administrator says so. */
class UnicastVrrpTest {
    private static final String ADDRESS = "10.0.0.100";
    private final ApiFixture api = new ApiFixture().furnish();
    private final SharedAddressServiceGrpc.SharedAddressServiceBlockingStub service =
            SharedAddressServiceGrpc.newBlockingStub(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void anUpgradeChangesNothingUntilAllGatewaysCanAndTheAdministratorAsks() {
        api.broker.apply(new RaiseFeatureLevel(FeatureLevel.SHARED_ADDRESS));
        register("g1", "10.0.0.1");
        register("g2");
        set(ADDRESS, false);
        api.broker.apply(new RaiseFeatureLevel(FeatureLevel.highest()));
        register("g1", "10.0.0.1");
        assertThat(Errors.of(() -> set(ADDRESS, true)).toString()).contains("upgrade of these gateways: g2");
        assertThat(conditions()).doesNotContain("--unicast");

        register("g2", "192.168.0.2", "10.0.0.2");
        set(ADDRESS, false);
        assertThat(identity(true).getSharedAddress().getUnicast()).isFalse();
        assertThat(conditions()).contains("set-address --virtual-ip 10.0.0.100 --unicast");

        set(ADDRESS, true);
        api.broker.apply(new MarkGatewayDown(new GatewayId("g2")));
        assertThat(identity(true).getVrrpPeersList()).containsExactly("10.0.0.1", "10.0.0.2");
        assertThat(identity(false).getSharedAddress().hasVirtualIp()).isFalse();
        assertThat(conditions()).doesNotContain("--unicast");
    }

    @Test
    void aNewAddressHasUnicast() {
        api.broker.apply(new RaiseFeatureLevel(FeatureLevel.highest()));
        register("g1", "10.0.0.1");

        set(ADDRESS, false);

        assertThat(identity(true).getSharedAddress().getUnicast()).isTrue();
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

    private SetSharedAddressResponse set(String address, boolean isUnicast) {
        return service.setSharedAddress(SetSharedAddressRequest.newBuilder()
                .setSharedAddress(
                        SharedAddress.newBuilder().setVirtualIp(address).setUnicast(isUnicast))
                .build());
    }

    private GetPortalIdentityResponse identity(boolean supportsUnicast) {
        return service.getPortalIdentity(GetPortalIdentityRequest.newBuilder()
                .setSupportsUnicast(supportsUnicast)
                .build());
    }

    private String conditions() {
        return api.calls
                .open()
                .read(
                        Freshness.STALE,
                        view -> SharedAddressStatus.of(view).conditions().toString())
                .toCompletableFuture()
                .join()
                .value();
    }
}
