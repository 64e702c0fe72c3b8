package io.usher.node.pki;

import java.nio.file.Path;

/**
 * A directory of certificates that the site's own CA issues, one for each broker, agent, gateway or person. A broker
 * has those for clients and for other brokers, and both CAs with their keys; the others have one client certificate.
 */
public record TlsDirectory(Path path) {

    /** Signs the certificates of clients, and those that brokers present to clients. */
    public Path authority() {
        return path.resolve("ca.crt");
    }

    /** Key of {@link #authority()}; on brokers alone. */
    public Path authorityKey() {
        return path.resolve("ca.key");
    }

    /** Exists during a rotation, when clients get certificates of the new CA and brokers still show the old one's. */
    Path issuingKey() {
        return path.resolve("issuing-ca.key");
    }

    /** Signs the certificates for traffic between brokers. */
    public Path brokersAuthority() {
        return path.resolve("brokers-ca.crt");
    }

    /** Key of {@link #brokersAuthority()}. */
    public Path brokersAuthorityKey() {
        return path.resolve("brokers-ca.key");
    }

    /** What a broker presents to clients, followed by the CA certificate. */
    public Path apiCertificate() {
        return path.resolve("api.crt");
    }

    public Path apiKey() {
        return path.resolve("api.key");
    }

    /** What a broker presents to other brokers. */
    public Path peerCertificate() {
        return path.resolve("peer.crt");
    }

    public Path peerKey() {
        return path.resolve("peer.key");
    }

    /** What an agent, a gateway or a person presents to brokers. */
    public Path clientCertificate() {
        return path.resolve("client.crt");
    }

    public Path clientKey() {
        return path.resolve("client.key");
    }

    /** What the portal of a gateway presents to browsers. */
    public Path portalCertificate() {
        return path.resolve("portal.crt");
    }

    /** Signs {@link #portalCertificate()}, and is trusted by browsers alone. Each gateway has its own. */
    public Path portalAuthority() {
        return path.resolve("portal-ca.crt");
    }

    public Path portalAuthorityKey() {
        return path.resolve("portal-ca.key");
    }

    public Path portalKey() {
        return path.resolve("portal.key");
    }
}
