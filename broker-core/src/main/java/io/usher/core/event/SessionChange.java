package io.usher.core.event;

/** The kind of change to a session. */
public enum SessionChange {
    /** It was assigned to a user for the first time. */
    GRANTED,
    /** It was assigned to its user again. */
    REGRANTED,
    /** Its ticket was redeemed. */
    REDEEMED,
    /** Its host reported it, for the first time or with changes. */
    OBSERVED,
    /** Its host reported it without an assignment by a broker. */
    ADOPTED,
    /** Its host was ordered to act on it. */
    ACTION_REQUESTED,
    /** The order to its host was withdrawn. */
    ACTION_WITHDRAWN,
    /** Its host was lost. */
    LOST,
    /** A ticket was not used in time, and no longer reserves its resource. */
    RELEASED,
    /** It has ended. */
    ENDED
}
