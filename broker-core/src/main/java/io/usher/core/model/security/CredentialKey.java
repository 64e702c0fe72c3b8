package io.usher.core.model.security;

import io.usher.core.model.LogTime;

/**
 * A key with which a program authenticates.
 *
 * @param keySha256 SHA-256 of the public key in DER, in hexadecimal
 * @param authoritySha256 SHA-256 of the certificate of the CA that certified it
 */
public record CredentialKey(String keySha256, String authoritySha256, LogTime expires) {

    public CredentialKey {
        JoinToken.requireHash(keySha256);
        JoinToken.requireHash(authoritySha256);
    }

    public boolean isValid(LogTime now) {
        return expires.isAfter(now);
    }

    /** The key that expires no later than the given time. */
    public CredentialKey expiringBy(LogTime time) {
        return isValid(time) ? new CredentialKey(keySha256, authoritySha256, time) : this;
    }
}
