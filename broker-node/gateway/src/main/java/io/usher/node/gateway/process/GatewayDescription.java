package io.usher.node.gateway.process;

import com.google.protobuf.util.Timestamps;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.gateway.SectionStatus;
import io.usher.node.gateway.acme.TrustedCertificates;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.site.SiteFollower;
import io.usher.node.pki.PemContents;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.siteconfig.section.PortalSection;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayCertificate;
import io.usher.proto.v1.GatewayCertificate.Kind;
import io.usher.proto.v1.GatewaySectionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a gateway reports about itself. */
record GatewayDescription(
        GatewayConfig config,
        String version,
        VirtualIp virtualIp,
        SiteFollower site,
        Optional<TrustedCertificates> trusted) {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayDescription.class);

    /** Reads the certificates anew, since they are replaced while the gateway runs. */
    Gateway read() {
        Gateway.Builder gateway =
                Gateway.newBuilder().setName("gateways/" + config.name()).setVersion(version);
        config.portal()
                .ifPresent(portal ->
                        gateway.setPortalAddress(portal.listen().toString()).setVirtualIp(virtualIp.status()));
        config.ports().stream()
                .limit(GatewayProfile.MAX_ADDRESSES)
                .forEach(port -> gateway.addRdpAddresses(port.listen().toString()));
        certificateFiles().forEach((kind, file) -> certificate(kind, file).ifPresent(gateway::addCertificates));
        return gateway.addAllSections(sections()).build();
    }

    List<GatewaySectionStatus> sections() {
        return site.statuses().stream().map(this::current).toList();
    }

    /** Certificates are installed, and orders fail, long after the portal's section was applied. */
    private GatewaySectionStatus current(GatewaySectionStatus status) {
        if (trusted.isEmpty() || !status.getSection().equals(new PortalSection().id())) {
            return status;
        }
        String problem = status.getProblem().isEmpty() ? trusted.get().problem().orElse("") : status.getProblem();
        return status.toBuilder()
                .setOverridden(trusted.get().overridesSite())
                .setProblem(ProbeSteps.oneLine(problem, SectionStatus.MAX_PROBLEM))
                .build();
    }

    private Map<Kind, Path> certificateFiles() {
        Map<Kind, Path> files = new EnumMap<>(Kind.class);
        config.tls().ifPresent(tls -> files.put(Kind.KIND_CLIENT, tls.files().certificate()));
        Optional<PortalConfig.Tls> portal = config.portal().flatMap(PortalConfig::tls);
        portal.ifPresent(tls -> files.put(Kind.KIND_PORTAL, tls.certificate()));
        trusted.ifPresent(found -> files.put(Kind.KIND_INSTALLED, found.supplied()));
        trusted.flatMap(TrustedCertificates::ordered).ifPresent(file -> files.put(Kind.KIND_ACME, file));
        files.values().removeIf(Files::notExists);
        return files;
    }

    private static Optional<GatewayCertificate> certificate(Kind kind, Path file) {
        try {
            X509Certificate own = PemContents.read(file).certificates().get(0);
            return Optional.of(GatewayCertificate.newBuilder()
                    .setKind(kind)
                    .setStartTime(Timestamps.fromMillis(
                            Math.max(0, own.getNotBefore().toInstant().toEpochMilli())))
                    .setExpireTime(
                            Timestamps.fromMillis(own.getNotAfter().toInstant().toEpochMilli()))
                    .build());
        } catch (IOException | GeneralSecurityException e) {
            LOG.warn("cannot report when the certificate in {} expires: {}", file, e.getMessage());
            return Optional.empty();
        }
    }
}
