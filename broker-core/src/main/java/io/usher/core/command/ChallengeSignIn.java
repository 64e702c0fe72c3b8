package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.security.JoinToken;

/** Gives a sign-in a challenge for its second factor, in place of any earlier one. */
public record ChallengeSignIn(String tokenSha256, String challenge) implements Command {

    public ChallengeSignIn {
        JoinToken.requireHash(tokenSha256);
        Identifier.requireText("challenge", challenge, Credential.MAX_LENGTH);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
