package io.usher.core.model.security;

import io.usher.core.model.Identifier;

/**
 * Names the credential of a program.
 *
 * @param value 1 to 63 characters of a-z, 0-9, and inside also '-' and '.'
 */
public record CredentialId(String value) {

    public CredentialId {
        Identifier.require("id of a credential", value);
    }

    @Override
    public String toString() {
        return value;
    }
}
