package io.usher.core.model.security;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import java.time.Duration;

/**
 * The times of a sign-in, and what a portal needs to check its account again.
 *
 * @param used when its use was last recorded
 * @param checkDue from when a portal should ask the directory or provider about the account
 * @param credential for that check, such as a refresh token; sealed with a key that derives from the sign-in's token,
 *     so that no broker can read it; may be empty
 * @param isLink whether its token is good for nothing but to be exchanged for a sign-in, once
 */
public record SignInStatus(LogTime began, LogTime used, LogTime checkDue, String credential, boolean isLink) {

    /** Room for the longest refresh tokens of common providers, sealed and in base64. */
    public static final int MAX_CREDENTIAL = 8_192;

    /** Long enough to open a link in a browser. */
    private static final Duration LINK_LIFETIME = Duration.ofMinutes(1);

    public SignInStatus {
        requireCredential(credential);
    }

    /** Refuses a credential that is too long, or is no text. */
    public static String requireCredential(String credential) {
        return Identifier.requireText("credential", credential, MAX_CREDENTIAL);
    }

    /** When the sign-in ends unless it is used again. */
    public LogTime end(SecuritySettings settings) {
        LogTime last = began.plus(isLink ? LINK_LIFETIME : settings.signInLifetime());
        LogTime idle = used.plus(settings.signInIdleTimeout());
        return settings.signInIdleTimeout().isZero() || idle.isAfter(last) ? last : idle;
    }

    /** The status after a use. */
    public SignInStatus usedAt(LogTime now) {
        return new SignInStatus(began, now, checkDue, credential, isLink);
    }

    /** The status with another next check. */
    public SignInStatus checkedAgainAt(LogTime due, String nextCredential) {
        return new SignInStatus(began, used, due, nextCredential, isLink);
    }
}
