package io.usher.core.model.health;

/** What a host lacks for a user's logon. */
public enum LogonCause {
    NO_ACCOUNT,
    /** The account has no home folder, and a logon creates none. */
    NO_HOME,
    /** The user has a desktop there that is not Usher's, and can have only one. */
    OTHER_DESKTOP
}
