package io.usher.node.replication.codec;

import io.usher.core.command.AdoptDomain;
import io.usher.core.command.Command;
import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.RegisterGateway;
import io.usher.core.command.RemoveGateway;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.command.UpdateBranding;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.gateway.CertificateUse;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayCertificate;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.gateway.GatewayState;
import io.usher.core.model.gateway.SectionStatus;
import io.usher.core.model.gateway.VirtualIpState;
import io.usher.core.model.gateway.VirtualIpStatus;
import io.usher.core.model.security.SiteDomain;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A gateway, a branding and their commands, with no field at its default. */
final class GatewaySamples {

    static final Branding BRANDING =
            new Branding("Example", "data:image/png;base64,iVBORw0KGgo=", "#00558c", "For staff only.", "555 0100");

    static final Gateway GATEWAY = new Gateway(
            new GatewayId("gw1"),
            new GatewayProfile(
                    "0.2.0",
                    "0.0.0.0:443",
                    List.of("0.0.0.0:3389"),
                    List.of(new GatewayCertificate(CertificateUse.ACME, new LogTime(1_000), new LogTime(9_000))),
                    Optional.of(new VirtualIpStatus(
                            VirtualIpState.HOLDER,
                            List.of(new AddressRange("10.0.0.0/24")),
                            Duration.ofSeconds(2),
                            List.of(new AddressRange("10.0.0.1")))),
                    List.of(new SectionStatus("windows", true, "no route"))),
            GatewayState.STOPPED,
            new LogTime(2_000),
            new LogTime(3_000),
            true);

    static final List<Command> COMMANDS = List.of(
            new RegisterGateway(GATEWAY.id(), withoutVirtualIp(GATEWAY.profile()), true),
            new SetSharedAddress("10.0.0.100", 7, false),
            new AdoptDomain(new SiteDomain("corp.example", "acme")),
            new MarkGatewayDown(GATEWAY.id()),
            new RemoveGateway(GATEWAY.id()),
            new UpdateBranding(Optional.of(new LogPosition(7, 1)), BRANDING));

    private GatewaySamples() {}

    /** As in the logs of feature level 4. */
    private static GatewayProfile withoutVirtualIp(GatewayProfile profile) {
        return new GatewayProfile(
                profile.version(), profile.portalAddress(), profile.rdpAddresses(), profile.certificates());
    }
}
