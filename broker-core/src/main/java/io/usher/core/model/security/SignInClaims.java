package io.usher.core.model.security;

import io.usher.core.model.AddedLater;
import io.usher.core.model.host.HostId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What is known of a person who signs in.
 *
 * @param groups within the bounds of a request for a session
 * @param salt chosen by the portal, in hexadecimal; may be empty
 * @param callerNames for {@link SignInMethod#CALLER}: the caller's authenticated names, each prefixed with its kind
 * @param certificates the chain that the caller presented, each in DER and base64, so that a revocation ends the
 *     sign-in
 * @param host for {@link SignInMethod#HOST_ACCOUNT}: the host that accepted the password; empty if the portal is too
 *     old to say
 * @param passwordExpired whether the sign-in serves only to show a second factor before the password is changed
 * @param groupsUnknown whether the provider sent no claim about groups; never with groups
 */
public record SignInClaims(
        UserName user,
        List<GroupName> groups,
        SignInMethod method,
        String salt,
        List<String> callerNames,
        List<String> certificates,
        @AddedLater(level = 4) Optional<HostId> host,
        @AddedLater(level = 5) boolean passwordExpired,
        @AddedLater(level = 7) boolean groupsUnknown) {

    private static final Pattern SALT = Pattern.compile("([0-9a-f]{32})?");

    public SignInClaims {
        groups = List.copyOf(groups);
        callerNames = List.copyOf(callerNames);
        certificates = List.copyOf(certificates);
        if (!SALT.matcher(salt).matches()) {
            throw new IllegalArgumentException("a salt must have 16 bytes or none");
        }
        if (callerNames.isEmpty() == (method == SignInMethod.CALLER)) {
            throw new IllegalArgumentException(
                    "caller names are required for a caller sign-in and not allowed otherwise");
        }
        if (groupsUnknown && !groups.isEmpty()) {
            throw new IllegalArgumentException("groups must be empty if they are unknown");
        }
        if (host.isPresent() && method != SignInMethod.HOST_ACCOUNT) {
            throw new IllegalArgumentException("only a sign-in with a host account has a host");
        }
    }

    /** Claims of a person whose groups are known. */
    public SignInClaims(
            UserName user,
            List<GroupName> groups,
            SignInMethod method,
            String salt,
            List<String> callerNames,
            List<String> certificates,
            Optional<HostId> host,
            boolean passwordExpired) {
        this(user, groups, method, salt, callerNames, certificates, host, passwordExpired, false);
    }

    /** Claims of a person whose password, if any, is valid. */
    public SignInClaims(
            UserName user,
            List<GroupName> groups,
            SignInMethod method,
            String salt,
            List<String> callerNames,
            List<String> certificates,
            Optional<HostId> host) {
        this(user, groups, method, salt, callerNames, certificates, host, false);
    }

    /** Claims for which no host vouches. */
    public SignInClaims(
            UserName user,
            List<GroupName> groups,
            SignInMethod method,
            String salt,
            List<String> callerNames,
            List<String> certificates) {
        this(user, groups, method, salt, callerNames, certificates, Optional.empty());
    }

    /** The same person with other groups. */
    public SignInClaims withGroups(List<GroupName> present, boolean areUnknown) {
        return new SignInClaims(
                user, present, method, salt, callerNames, certificates, host, passwordExpired, areUnknown);
    }

    /** A certificate cannot say that its holder has no groups. */
    public boolean areGroupsKnown() {
        return !groupsUnknown && (method != SignInMethod.CALLER || !groups.isEmpty());
    }

    /** The same person with a password that has to be changed. */
    public SignInClaims withExpiredPassword() {
        return new SignInClaims(user, groups, method, salt, callerNames, certificates, host, true, groupsUnknown);
    }
}
