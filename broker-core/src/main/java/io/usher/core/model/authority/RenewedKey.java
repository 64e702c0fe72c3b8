package io.usher.core.model.authority;

import io.usher.core.model.security.JoinToken;

/**
 * A key whose holder has stored the new CA and a certificate from it.
 *
 * @param keySha256 as its enrollment has it
 */
public record RenewedKey(String keySha256) {

    public RenewedKey {
        JoinToken.requireHash(keySha256);
    }
}
