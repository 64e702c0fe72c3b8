package io.usher.core.command;

import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.security.JoinToken;

/**
 * Has the portals answer a challenge. Changes nothing while the name has one: a CA tells portals only the name, so
 * gateways take turns.
 *
 * @param digest SHA-256 of the key authorization, in hexadecimal
 */
public record CreateAcmeChallenge(String name, String digest) implements Command {

    public CreateAcmeChallenge {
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
