package io.usher.core.model.gateway;

/** What a gateway uses a certificate for. */
public enum CertificateUse {
    /** Authenticates the gateway to the brokers. */
    CLIENT,
    /** The portal's own, for the names that no other one covers. */
    PORTAL,
    /** Installed in the portal by an administrator. */
    INSTALLED,
    /** Obtained for the portal from an ACME CA. */
    ACME
}
