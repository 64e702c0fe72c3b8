package io.usher.node.accessrecord;

/** What an event of the access record is about. The names are stored, so they stay. */
public enum AccessKind {
    /** A kind that only a later release knows. */
    UNSPECIFIED,
    SIGN_IN,
    SIGN_IN_FAILED,
    SIGN_OUT,
    LAUNCH,
    LAUNCH_REFUSED,
    CONNECT,
    DISCONNECT,
    SESSION_END,
    ENROLLMENT,
    ENROLLMENT_REFUSED,
    RENEWAL,
    RENEWAL_REFUSED,
    LOGON,
    SECOND_FACTOR,
    SECOND_FACTOR_FAILED,
    SECOND_FACTOR_ADDED,
    SECOND_FACTOR_RESET,
    SHADOW,
    SECOND_FACTOR_MISSING,
    PASSWORD_CHANGED,
    END_REQUESTED,
    LOGON_FAILED
}
