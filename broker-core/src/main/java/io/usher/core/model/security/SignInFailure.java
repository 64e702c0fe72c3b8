package io.usher.core.model.security;

import io.usher.core.model.Range;
import java.util.Optional;

/**
 * Failed attempts to sign in that differ in nothing but their time.
 *
 * @param user empty unless the name is that of a known account: people type their password into the wrong field
 * @param count how many attempts, from 1
 */
public record SignInFailure(Optional<UserName> user, Reason reason, SignInSource source, int count) {

    /** Why an attempt failed. */
    public enum Reason {
        /** The name or the password is wrong, or the account is locked or has expired. */
        WRONG_PASSWORD,
        /** The password was not checked, because of earlier failures. */
        TOO_MANY_ATTEMPTS,
        /** The OpenID Connect provider refused the person, or the portal refused the provider's response. */
        PROVIDER_REFUSED,
        /** The directory, the hosts or the provider could not be asked. */
        UNAVAILABLE,
        /** The password is right, but has to be changed first. */
        PASSWORD_EXPIRED
    }

    public SignInFailure {
        Range.require("count of failures", count, 1, Integer.MAX_VALUE);
    }
}
