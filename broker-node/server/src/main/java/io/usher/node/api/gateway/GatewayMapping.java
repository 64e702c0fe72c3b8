package io.usher.node.api.gateway;

import io.usher.core.command.RegisterGateway;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.CertificateUse;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayCertificate;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.gateway.GatewayState;
import io.usher.core.model.gateway.SectionStatus;
import io.usher.core.model.gateway.VirtualIpState;
import io.usher.core.model.gateway.VirtualIpStatus;
import io.usher.core.model.security.JoinPurpose;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.node.wire.VirtualIps;
import io.usher.proto.v1.Gateway.State;
import io.usher.proto.v1.GatewayCertificate.Kind;
import io.usher.proto.v1.GatewaySectionStatus;
import io.usher.proto.v1.RegisterGatewayRequest;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps gateways and their reports. */
final class GatewayMapping {

    private static final EnumMapping<GatewayState, State> STATES =
            EnumMapping.of(GatewayState.class, State.class, "STATE_");
    private static final EnumMapping<CertificateUse, Kind> KINDS =
            EnumMapping.of(CertificateUse.class, Kind.class, "KIND_");

    private static final EnumMapping<VirtualIpState, io.usher.proto.v1.VirtualIpStatus.State> VIRTUAL_IP_STATES =
            EnumMapping.of(VirtualIpState.class, io.usher.proto.v1.VirtualIpStatus.State.class, "STATE_");

    private GatewayMapping() {}

    /** A gateway that has joined can report only for itself, so it cannot hide that another one is down. */
    static GatewayId id(String name, Identity caller) {
        boolean hasJoined = caller.names().contains(JoinPurpose.GATEWAY.unit());
        return hasJoined ? new GatewayId(caller.user()) : Names.gateway(name);
    }

    static RegisterGateway toCommand(RegisterGatewayRequest request, Identity caller) {
        io.usher.proto.v1.Gateway given = request.getGateway();
        FieldChecks checks = new FieldChecks();
        Supplier<GatewayId> id = checks.check("gateway.name", () -> id(given.getName(), caller));
        Supplier<GatewayProfile> profile = checks.check(
                "gateway",
                () -> new GatewayProfile(
                        given.getVersion(),
                        given.getPortalAddress(),
                        given.getRdpAddressesList(),
                        given.getCertificatesList().stream()
                                .map(GatewayMapping::toCore)
                                .toList(),
                        given.hasVirtualIp() ? Optional.of(toCore(given.getVirtualIp())) : Optional.empty(),
                        given.getSectionsList().stream()
                                .map(GatewayMapping::toCore)
                                .toList()));
        return checks.result(() -> new RegisterGateway(id.get(), profile.get(), request.getStopping()));
    }

    private static GatewayCertificate toCore(io.usher.proto.v1.GatewayCertificate given) {
        return new GatewayCertificate(
                KINDS.toCore(given.getKind()), Times.time(given.getStartTime()), Times.time(given.getExpireTime()));
    }

    private static SectionStatus toCore(GatewaySectionStatus given) {
        return new SectionStatus(given.getSection(), given.getOverridden(), given.getProblem());
    }

    private static VirtualIpStatus toCore(io.usher.proto.v1.VirtualIpStatus given) {
        return new VirtualIpStatus(
                VIRTUAL_IP_STATES.toCore(given.getState()),
                given.getSubnetsList().stream().map(AddressRange::new).toList(),
                Times.duration(given.getHeld()),
                given.getAddressesList().stream()
                        .map(address -> new AddressRange(VirtualIps.requireValid(address)))
                        .toList());
    }

    static io.usher.proto.v1.Gateway toProto(Gateway gateway, LogTime now) {
        GatewayProfile profile = gateway.profile();
        io.usher.proto.v1.Gateway.Builder shown = io.usher.proto.v1.Gateway.newBuilder()
                .setName(Names.of(gateway.id()))
                .setState(STATES.toProto(gateway.state()))
                .setStateTime(Times.of(gateway.since()))
                .setVersion(profile.version())
                .setPortalAddress(profile.portalAddress())
                .addAllRdpAddresses(profile.rdpAddresses());
        for (GatewayCertificate certificate : profile.certificates()) {
            shown.addCertificatesBuilder()
                    .setKind(KINDS.toProto(certificate.use()))
                    .setStartTime(Times.of(certificate.notBefore()))
                    .setExpireTime(Times.of(certificate.notAfter()))
                    .setExpiring(certificate.isExpiring(now));
        }
        profile.virtualIp()
                .ifPresent(status -> shown.getVirtualIpBuilder()
                        .setState(VIRTUAL_IP_STATES.toProto(status.state()))
                        .addAllSubnets(status.subnets().stream()
                                .map(AddressRange::value)
                                .toList())
                        .addAllAddresses(status.addresses().stream()
                                .map(AddressRange::value)
                                .toList())
                        .setHeld(Times.of(status.held())));
        for (SectionStatus status : profile.sections()) {
            shown.addSectionsBuilder()
                    .setSection(status.section())
                    .setOverridden(status.overridden())
                    .setProblem(status.problem());
        }
        return shown.build();
    }
}
