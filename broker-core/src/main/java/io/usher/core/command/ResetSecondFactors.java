package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.UserName;

/**
 * Removes the second factors and the sign-ins of a user, who enrolls again with a link.
 *
 * @param linkSha256 SHA-256 of the link's secret, in hexadecimal
 */
public record ResetSecondFactors(UserName user, String linkSha256) implements Command {

    public ResetSecondFactors {
        JoinToken.requireHash(linkSha256);
    }

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SECURITY;
    }
}
