package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInStatus;
import java.util.List;

/**
 * Records what a portal has learned about a sign-in.
 *
 * @param tokenSha256 SHA-256 of its token, in hexadecimal
 * @param groups for {@link Step#CONFIRM}: the user's present groups
 * @param credential for {@link Step#CONFIRM}: replaces {@link SignInStatus#credential}
 * @param groupsUnknown for {@link Step#CONFIRM}: as in {@link SignInClaims}
 */
public record UpdateSignIn(
        String tokenSha256,
        Step step,
        List<GroupName> groups,
        String credential,
        @AddedLater(level = 7) boolean groupsUnknown)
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
        if (groupsUnknown && !groups.isEmpty()) {
            throw new IllegalArgumentException("groups must be empty if they are unknown");
        }
    }

    /** An update with known groups, or one that is not about groups. */
    public UpdateSignIn(String tokenSha256, Step step, List<GroupName> groups, String credential) {
        this(tokenSha256, step, groups, credential, false);
    }

    @Override
    public FeatureLevel needs() {
        return groupsUnknown ? FeatureLevel.UNKNOWN_DENIES : FeatureLevel.FIRST;
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
