package io.usher.core.command;

import io.usher.core.model.security.JoinToken;

/**
 * Ends a sign-in, if there is one.
 *
 * @param tokenSha256 SHA-256 of its token, in hexadecimal
 */
public record DeleteSignIn(String tokenSha256) implements Command {

    public DeleteSignIn {
        JoinToken.requireHash(tokenSha256);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }
}
