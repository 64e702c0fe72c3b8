package io.usher.core.model.health;

/** The result of an attempt to log on. */
public enum LogonOutcome {
    SUCCEEDED,
    /** No TCP connection could be opened, which no user can cause. */
    UNREACHABLE,
    /** The host closed the connection or did not respond. Anybody can cause that with a malformed request. */
    NO_RESPONSE,
    /** An authenticated user got no desktop, because of the host or of the user's profile. */
    NO_DESKTOP,
    /** The host refused the password or the account. */
    DENIED
}
