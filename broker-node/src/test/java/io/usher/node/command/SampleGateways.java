package io.usher.node.command;

import io.usher.core.command.RegisterGateway;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.CertificateUse;
import io.usher.core.model.gateway.GatewayCertificate;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.gateway.VirtualIpState;
import io.usher.core.model.gateway.VirtualIpStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The gateways of the transcripts: gw1 is fine, gw2 has a certificate that is about to expire, and gw3 was stopped. */
final class SampleGateways {

    private SampleGateways() {}

    static void register(SampleBroker broker) {
        LogTime now = new LogTime(broker.now().toEpochMilli());
        broker.commit(new RegisterGateway(new GatewayId("gw1"), profile(now.plus(Duration.ofDays(31))), false));
        broker.commit(new RegisterGateway(new GatewayId("gw2"), profile(now.plus(Duration.ofDays(29))), false));
        broker.commit(new RegisterGateway(new GatewayId("gw3"), profile(now.plus(Duration.ofDays(5))), true));
    }

    private static GatewayProfile profile(LogTime expires) {
        GatewayCertificate certificate =
                new GatewayCertificate(CertificateUse.INSTALLED, expires.plus(Duration.ofDays(-365)), expires);
        return new GatewayProfile(
                "0.2.0",
                "0.0.0.0:443",
                List.of("0.0.0.0:3389"),
                List.of(certificate),
                Optional.of(new VirtualIpStatus(
                        VirtualIpState.NONE, List.of(new AddressRange("10.0.0.0/24")), Duration.ZERO, List.of())));
    }
}
