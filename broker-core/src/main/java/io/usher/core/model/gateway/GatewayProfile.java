package io.usher.core.model.gateway;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import java.util.List;

/**
 * What a gateway reports about itself.
 *
 * @param portalAddress where its portal listens; empty if it has none
 * @param rdpAddresses where it listens for RDP clients
 */
public record GatewayProfile(
        String version, String portalAddress, List<String> rdpAddresses, List<GatewayCertificate> certificates) {

    public static final int MAX_ADDRESSES = 64;

    private static final int MAX_VERSION = 64;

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
    }
}
