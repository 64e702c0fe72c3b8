package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.SignInClaims;

/**
 * Signs a person in. Changes nothing when the token has a sign-in already.
 *
 * @param tokenSha256 SHA-256 of the token, in hexadecimal
 */
public record CreateSignIn(String tokenSha256, SignInClaims claims) implements Command {

    public CreateSignIn {
        JoinToken.requireHash(tokenSha256);
        AssignSession.requireGroups(claims.groups());
    }

    @Override
    public boolean isEveryday() {
        return true;
    }

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.THIRD;
    }
}
