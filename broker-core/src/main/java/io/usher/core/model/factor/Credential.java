package io.usher.core.model.factor;

import io.usher.core.model.Identifier;

/**
 * What a broker needs to verify a second factor.
 *
 * @param keyId for TOTP the site key that seals the secret; for a passkey its credential id, in base64url
 * @param key for TOTP the sealed secret; for a passkey its public key; in base64url
 * @param domain the DNS name at which a passkey works; empty for TOTP
 */
public record Credential(FactorKind kind, String keyId, String key, String domain) {

    /** Enough for the longest credential id of WebAuthn, and for an RSA key of 8,192 bits. */
    public static final int MAX_LENGTH = 1_500;

    public Credential {
        if (!kind.isEnrolled()) {
            throw new IllegalArgumentException("a credential must be for TOTP or a passkey, found " + kind);
        }
        Identifier.requireText("key id", keyId, MAX_LENGTH);
        Identifier.requireText("key", key, MAX_LENGTH);
        Identifier.requireText("domain", domain, MAX_LENGTH);
    }
}
