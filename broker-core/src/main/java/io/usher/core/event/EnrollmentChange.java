package io.usher.core.event;

/** The kind of change to an enrollment. */
public enum EnrollmentChange {
    /** Its holder got a certificate for a join token. */
    JOINED,
    /** Its holder got the next certificate. */
    RENEWED,
    /** An administrator gave the host another pool. */
    MOVED,
    /** The host was removed. */
    HOST_REMOVED,
    /** An upgrade gave an end to a login that had none. */
    EXTENDED
}
