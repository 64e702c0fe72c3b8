package io.usher.core.model.gateway;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import java.util.List;
import java.util.Optional;

/**
 * What a gateway reports about itself.
 *
 * @param portalAddress where its portal listens; empty if it has none
 * @param rdpAddresses where it listens for RDP clients
 */
public record GatewayProfile(
        String version,
        String portalAddress,
        List<String> rdpAddresses,
        List<GatewayCertificate> certificates,
        @AddedLater(level = 5) Optional<VirtualIpStatus> virtualIp,
        @AddedLater(level = 5) List<SectionStatus> sections) {

    public static final int MAX_ADDRESSES = 64;

    private static final int MAX_VERSION = 64;
    private static final int MAX_SECTIONS = 32;

    /** A DNS name and a port. */
    private static final int MAX_ADDRESS = 260;

    public GatewayProfile {
        Identifier.requireText("version", version, MAX_VERSION);
        Identifier.requireText("portal address", portalAddress, MAX_ADDRESS);
        Range.require("number of RDP addresses", rdpAddresses.size(), 0, MAX_ADDRESSES);
        rdpAddresses.forEach(address -> Identifier.requireText("RDP address", address, MAX_ADDRESS));
        Range.require("number of certificates", certificates.size(), 0, CertificateUse.values().length);
        rdpAddresses = List.copyOf(rdpAddresses);
        certificates = List.copyOf(certificates);
        Range.require("number of sections", sections.size(), 0, MAX_SECTIONS);
        sections = List.copyOf(sections);
    }

    /** A profile of a gateway that does not know the site's configuration. */
    public GatewayProfile(
            String version,
            String portalAddress,
            List<String> rdpAddresses,
            List<GatewayCertificate> certificates,
            Optional<VirtualIpStatus> virtualIp) {
        this(version, portalAddress, rdpAddresses, certificates, virtualIp, List.of());
    }

    /** A profile that says nothing about the virtual IP. */
    public GatewayProfile(
            String version, String portalAddress, List<String> rdpAddresses, List<GatewayCertificate> certificates) {
        this(version, portalAddress, rdpAddresses, certificates, Optional.empty());
    }

    public VirtualIpState virtualIpState() {
        return virtualIp.map(VirtualIpStatus::state).orElse(VirtualIpState.NONE);
    }
}
