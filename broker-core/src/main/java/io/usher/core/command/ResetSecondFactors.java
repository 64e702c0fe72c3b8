package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.UserName;

/**
 * Removes the second factors and the sign-ins of a user, who enrolls again with a link.
 *
 * @param linkSha256 SHA-256 of the link's secret, in hexadecimal
 * @param excludesStaff whether an operator made the link, so that it is void for an account with a role
 */
public record ResetSecondFactors(
        UserName user,
        String linkSha256,
        @AddedLater(level = 5) boolean excludesStaff) implements Command {

    public ResetSecondFactors {
        JoinToken.requireHash(linkSha256);
    }

    /** A reset whose link works for any account. */
    public ResetSecondFactors(UserName user, String linkSha256) {
        this(user, linkSha256, false);
    }
}
