package io.usher.core.command;

import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.security.JoinToken;

/**
 * Ends a challenge, so that the next gateway need not wait. Changes nothing if the name has another one, or none.
 *
 * @param digest SHA-256 of the key authorization, in hexadecimal
 */
public record DeleteAcmeChallenge(String name, String digest) implements Command {

    public DeleteAcmeChallenge {
        AcmeChallenge.requireName(name);
        JoinToken.requireHash(digest);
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
