package io.usher.node.pki;

import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** The purpose of a certificate. */
public enum Purpose {
    /** Authenticates a server to clients and agents. */
    SERVER,
    /** Authenticates a client. */
    CLIENT,
    /** For brokers, which are server and client to each other. */
    PEER;

    ExtendedKeyUsage usage() {
        return switch (this) {
            case SERVER -> new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
            case CLIENT -> new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
            case PEER ->
                new ExtendedKeyUsage(new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
        };
    }
}
