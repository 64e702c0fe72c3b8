package io.usher.core.event;

/** The kind of change to a host. */
public enum HostChange {
    /** It was created. */
    CREATED,
    /** Its agent restarted or moved. */
    REGISTERED,
    /** It was lost, and has returned. */
    BACK,
    /** Administrators changed its settings. */
    CONFIGURED,
    /** It was silent for too long. */
    LOST,
    /** It reported its load. */
    LOAD_REPORTED,
    /** A message of its agent was processed. */
    HEARD,
    /** Users who were assigned to it did not arrive. */
    LOGONS_FAILED,
    /** A user arrived, or its failed logons were long ago. */
    LOGONS_RECOVERED,
    /** The power of its machine changed. */
    POWER_CHANGED,
    /** It became healthy, unhealthy or recovering, or its problems changed. */
    HEALTH_CHANGED,
    /** The outcome of a logon was recorded or forgotten, without a change of health. */
    LOGON_HISTORY_CHANGED,
    /** Its trusted identity changed, or the one that it presents. */
    IDENTITY_CHANGED,
    /** It has, or may have, the files of an owner, or no longer has them. */
    FILES_CHANGED
}
