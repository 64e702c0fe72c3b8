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
        /** The name or the password is wrong, or the account was refused without a reason. */
        WRONG_PASSWORD,
        /** The password was not checked, because of earlier failures. */
        TOO_MANY_ATTEMPTS,
        /** The OpenID Connect provider refused the person, or the portal refused the provider's response. */
        PROVIDER_REFUSED,
        /** The directory, the hosts or the provider could not be asked. */
        UNAVAILABLE,
        /** The password is right, but has to be changed first. */
        PASSWORD_EXPIRED,
        /** The account is known to be locked or disabled, or to have expired. */
        ACCOUNT_LOCKED,
        /** A restriction on the account, such as its logon hours, forbids the sign-in. */
        ACCOUNT_RESTRICTED;

        /** Returns the reason as the user saw it, which is also how feature levels below 6 record it. */
        public Reason general() {
            return this == ACCOUNT_LOCKED || this == ACCOUNT_RESTRICTED ? WRONG_PASSWORD : this;
        }
    }

    public SignInFailure {
        Range.require("count of failures", count, 1, Integer.MAX_VALUE);
    }
}
