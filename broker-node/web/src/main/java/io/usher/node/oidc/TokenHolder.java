package io.usher.node.oidc;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The user whom a token identifies.
 *
 * @param user name of the user at the issuer
 * @param subject the issuer, {@code #}, and the permanent id of the user there: a name may be given to another user
 * @param groups of the user, at most 1,024
 * @param groupsUnknown whether the token lacks the claim, rather than having an empty one
 * @param expires when the token is no longer valid: a minute after its own expiry, since clocks differ
 * @param factorClaims how the issuer has authenticated the user, each as acr=VALUE or amr=VALUE
 */
public record TokenHolder(
        String user,
        Optional<String> subject,
        List<String> groups,
        boolean groupsUnknown,
        Instant expires,
        List<String> factorClaims) {

    public TokenHolder {
        groups = List.copyOf(groups);
        factorClaims = List.copyOf(factorClaims);
    }
}
