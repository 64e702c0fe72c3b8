package io.usher.core.command;

import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.security.JoinToken;

/**
 * Adds a second factor for the user of a sign-in, which has then shown it.
 *
 * @param linkSha256 SHA-256 of the secret in the help desk's link, in hexadecimal; empty without a link
 */
public record EnrollSecondFactor(String tokenSha256, NewFactor factor, String linkSha256, String clientAddress)
        implements Command {

    public EnrollSecondFactor {
        JoinToken.requireHash(tokenSha256);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
