package io.usher.core.model.session;

/** Why a session ended. */
public enum EndReason {
    /** The host's inventory no longer lists it: the user logged off, or the host was ordered to end it. */
    GONE_FROM_HOST,
    /** Its ticket was not redeemed in time. */
    LEASE_EXPIRED,
    /** Its host was lost and the user got a session elsewhere; only below feature level 7. */
    SUPERSEDED,
    /** Its host was removed from the site. */
    HOST_REMOVED,
    /** Ended on request or because its host could not admit the user, before an arrival; or while its host was lost. */
    ENDED_ON_REQUEST,
    /** Its desktop or X server crashed; from feature level 7. */
    CRASHED;

    /** Whether somebody asked for the end. The other reasons are conclusions, which a host can prove wrong. */
    public boolean isIntended() {
        return this == HOST_REMOVED || this == ENDED_ON_REQUEST;
    }
}
