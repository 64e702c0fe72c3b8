package io.usher.core.model.session;

/** The verdict of placement on one host. */
public enum Verdict {
    /** The host may take the session. */
    ELIGIBLE,
    /** The host may take the session, but is ranked last: its logons have failed. */
    DEMOTED,
    /** Its agent is silent. */
    LOST,
    /** Its logon control allows no logons. */
    DISABLED,
    /** Its logon control allows reconnects only. */
    DRAINING,
    /** It belongs to another user or device. */
    BOUND,
    /** It has no owner yet, or belongs to the asking user, but another user's session is on it. */
    OCCUPIED,
    /** It belongs to the user or the device and was removed from the site. */
    REMOVED,
    /** Every seat is taken. */
    FULL,
    /** The host has as many pending logons as the pool allows. */
    LOGONS_PENDING,
    /** It does not carry a label that the resource requires. */
    UNSUITABLE,
    /** The user has as many sessions in its pool as the pool allows. */
    USER_LIMIT,
    /** Other users wait for a seat in its pool. */
    AWAITED,
    /** It runs only one session per user, and the user has one there. */
    HAS_SESSION;

    /** Whether the host may take the session. */
    public boolean isPlaceable() {
        return this == ELIGIBLE || this == DEMOTED;
    }
}
