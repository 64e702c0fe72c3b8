package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.Role;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.ListGatewaysRequest;
import io.usher.proto.v1.RegisterGatewayRequest;
import io.usher.proto.v1.VirtualIpStatus;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The reports of gateways over gRPC. */
class GatewayGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aGatewayThatHasJoinedReportsOnlyForItself() {
        actAs(List.of("cn:gw2", "ou:gateways"));

        register(Gateway.newBuilder().setName("gateways/gw1"));

        assertThat(names()).containsExactly("gateways/gw2");
    }

    @Test
    void gatewaysThatShareACertificateAreListedByTheirOwnNames() {
        actAs(List.of("cn:gw2"));

        register(Gateway.newBuilder().setName("gateways/east"));
        register(Gateway.newBuilder().setName("gateways/west"));

        assertThat(names()).containsExactly("gateways/east", "gateways/west");
    }

    @Test
    void aReportAboutTheVirtualIpIsAcceptedBeforeTheUpgradeIsFinished() {
        actAs(List.of("cn:gw2"));

        register(Gateway.newBuilder()
                .setName("gateways/east")
                .setVirtualIp(VirtualIpStatus.newBuilder().setState(VirtualIpStatus.State.STATE_NONE)));

        assertThat(names()).containsExactly("gateways/east");
    }

    @Test
    void refusesAMalformedReport() {
        actAs(List.of("cn:gw2"));

        assertThat(Errors.of(() -> register(Gateway.newBuilder().setName("east").setVersion("1\n2")))
                        .fields())
                .containsExactlyInAnyOrder("gateway.name", "gateway");
        assertThat(names()).isEmpty();
    }

    private void actAs(List<String> names) {
        Identity identity = new Identity(names, "gw2", List.of(), List.of());
        api.actAs(new Caller(identity, Set.of(Role.GATEWAY, Role.AUDITOR), "10.1.2.3"));
    }

    private void register(Gateway.Builder gateway) {
        assertThat(GatewayServiceGrpc.newBlockingStub(api.channel)
                        .registerGateway(RegisterGatewayRequest.newBuilder()
                                .setGateway(gateway)
                                .build())
                        .hasHeader())
                .isTrue();
    }

    private List<String> names() {
        return GatewayServiceGrpc.newBlockingStub(api.channel)
                .listGateways(ListGatewaysRequest.getDefaultInstance())
                .getGatewaysList()
                .stream()
                .map(Gateway::getName)
                .toList();
    }
}
