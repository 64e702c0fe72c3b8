package io.usher.core.model.health;

/** The kinds of problems that make a host unhealthy. */
public enum HealthCause {
    RDP_SERVER_DOWN,
    RDP_SERVER_UNRESPONSIVE,
    SESSION_MANAGER_DOWN,
    SESSION_MANAGER_UNRESPONSIVE,
    DISK,
    /** The administrator's health program fails. */
    PROGRAM,
    /** A gateway cannot connect to the host. */
    UNREACHABLE,
    /** Several users in a row got no desktop. */
    LOGONS_FAILING,
    /** An agentless host presents an identity that is not trusted. */
    UNTRUSTED_IDENTITY,
    /** xrdp no longer starts the session helper, so an application would open the whole desktop. */
    NOT_SET_UP,
    /** A folder that should be mounted is not, so users would save their files on the machine's own disk. */
    NOT_MOUNTED,
    /** A trial clone has its home folders on its own disk, and its pool has not declared them disposable. */
    LOCAL_HOMES;

    /** Whether a logon would fail or do harm, so that the host is not even a last resort. */
    public boolean isConclusive() {
        return this == RDP_SERVER_DOWN
                || this == SESSION_MANAGER_DOWN
                || this == UNTRUSTED_IDENTITY
                || this == NOT_SET_UP
                || isAboutHomes();
    }

    /** Whether it follows from failed logons. No check shows when such a problem is over, so it expires. */
    public boolean isEjection() {
        return this == UNREACHABLE || this == LOGONS_FAILING;
    }

    /** Whether it endangers the files of users. These causes came with the feature level of home folders. */
    public boolean isAboutHomes() {
        return this == NOT_MOUNTED || this == LOCAL_HOMES;
    }
}
