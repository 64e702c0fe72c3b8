package io.usher.core.command;

import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.SignInStatus;
import java.util.List;

/**
 * Records what a portal has learned about a sign-in.
 *
 * @param tokenSha256 SHA-256 of its token, in hexadecimal
 * @param groups for {@link Step#CONFIRM}: the user's present groups
 * @param credential for {@link Step#CONFIRM}: replaces {@link SignInStatus#credential}
 */
public record UpdateSignIn(String tokenSha256, Step step, List<GroupName> groups, String credential)
        implements Command {

    /** What has happened. */
    public enum Step {
        /** The person has used the sign-in. */
        USE,
        /** A portal wants to check the account. Only one gets to, since a refresh token may work only once. */
        CLAIM_CHECK,
        /** The directory or provider has confirmed the account. */
        CONFIRM
    }

    public UpdateSignIn {
        JoinToken.requireHash(tokenSha256);
        groups = List.copyOf(groups);
        AssignSession.requireGroups(groups);
        SignInStatus.requireCredential(credential);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
