package io.usher.core.model.security;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What is known of a person who signs in.
 *
 * @param groups within the bounds of a request for a session
 * @param salt chosen by the portal, in hexadecimal; may be empty
 * @param callerNames for {@link SignInMethod#CALLER}: the caller's authenticated names, each with its kind in front
 * @param certificates the chain that the caller showed, each in DER and base64, so that a revocation ends the sign-in
 */
public record SignInClaims(
        UserName user,
        List<GroupName> groups,
        SignInMethod method,
        String salt,
        List<String> callerNames,
        List<String> certificates) {

    private static final Pattern SALT = Pattern.compile("([0-9a-f]{32})?");

    public SignInClaims {
        groups = List.copyOf(groups);
        callerNames = List.copyOf(callerNames);
        certificates = List.copyOf(certificates);
        if (!SALT.matcher(salt).matches()) {
            throw new IllegalArgumentException("a salt must have 16 bytes or none");
        }
        if (callerNames.isEmpty() == (method == SignInMethod.CALLER)) {
            throw new IllegalArgumentException("only the sign-in of a caller has the caller's names, and it must");
        }
    }
}
