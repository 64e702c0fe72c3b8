package io.usher.node.gateway.process;

import com.google.protobuf.util.Timestamps;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.site.SiteFollower;
import io.usher.node.pki.PemContents;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayCertificate;
import io.usher.proto.v1.GatewayCertificate.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a gateway reports about itself. */
record GatewayDescription(GatewayConfig config, String version, VirtualIp virtualIp, SiteFollower site) {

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
        return gateway.addAllSections(site.statuses()).build();
    }

    private Map<Kind, Path> certificateFiles() {
        Map<Kind, Path> files = new EnumMap<>(Kind.class);
        config.tls().ifPresent(tls -> files.put(Kind.KIND_CLIENT, tls.files().certificate()));
        Optional<PortalConfig.Tls> portal = config.portal().flatMap(PortalConfig::tls);
        portal.ifPresent(tls -> files.put(Kind.KIND_PORTAL, tls.certificate()));
        portal.flatMap(PortalConfig.Tls::trustedFiles)
                .ifPresent(trusted -> files.put(Kind.KIND_INSTALLED, trusted.installed()));
        // A certificate that was left behind when ACME was switched off is not expected to be renewed.
        portal.filter(tls -> tls.acme().isPresent())
                .flatMap(PortalConfig.Tls::trustedFiles)
                .ifPresent(trusted -> files.put(Kind.KIND_ACME, trusted.acme()));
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
