package io.usher.core.model.decision;

import java.util.List;

/** The verdict of placement on one host. */
public enum Verdict {
    /** The host may take the session. */
    ELIGIBLE,
    /** The host may take the session, but is ranked last: its logons have failed, or it is not yet healthy. */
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
    HAS_SESSION,
    /** Its machine is off. */
    OFF,
    /** Its machine is starting. */
    STARTING,
    /** Its machine is being stopped. */
    STOPPING,
    /** Its machine is being reset. */
    RESETTING,
    /** Its machine failed to start, stop or reset. */
    POWER_FAILED,
    /** It may have the files of an earlier user, or is a clone that has yet to be replaced. */
    NOT_RESET,
    /** A check fails on it, or it is ejected for failed logons. */
    UNHEALTHY,
    /** A logon of this user has failed lately, this host has had failures, and another one has a seat. */
    FAILED_FOR_USER,
    /** The host may take the session, but is ranked after those that its pool keeps running, so that it can empty. */
    SURPLUS,
    /** The host may take the session, but is ranked after the others: it has reached the load ceiling. */
    OVERLOADED,
    /** The host may take the session, but is ranked after the surplus ones: it is a clone of an earlier version. */
    OUTDATED,
    /** The host may take the session, but is ranked after the other overloaded ones, since it is outdated too. */
    OUTDATED_OVERLOADED;

    /** The verdicts of hosts that may take a session, in order of preference. */
    public static final List<Verdict> PLACEABLE =
            List.of(ELIGIBLE, SURPLUS, OUTDATED, OVERLOADED, OUTDATED_OVERLOADED, DEMOTED);

    /** Whether the host may take the session. */
    public boolean isPlaceable() {
        return PLACEABLE.contains(this);
    }

    /** Whether the host may take the session although it has reached the load ceiling. */
    public boolean isOverloaded() {
        return this == OVERLOADED || this == OUTDATED_OVERLOADED;
    }

    /** Whether a start or a reset of its machine may make the host available. */
    public boolean isOfPower() {
        return switch (this) {
            case LOST, OFF, STARTING, STOPPING, RESETTING, POWER_FAILED, NOT_RESET -> true;
            default -> false;
        };
    }
}
