package io.usher.node.ticket;

/** Why a host refuses a ticket. The names are stable, since they are logged and counted. */
public enum TicketRefusal {
    /** The text is no ticket of a version known here. */
    MALFORMED,
    /** No known broker of the site has the key. */
    UNKNOWN_KEY,
    /** The key did not sign or seal these bytes. */
    BAD_SIGNATURE,
    /** Issued for another host. */
    OTHER_HOST,
    /** Issued for an earlier registration of this host. */
    OTHER_INCARNATION,
    /** It may have expired, by the latest log time possible now. */
    EXPIRED,
    /** It expires later than any valid ticket could. */
    LIFETIME,
    /** A ticket can be used once. */
    ALREADY_USED,
    /** A later assignment of the session has been redeemed here, and no broker says that this one is still good. */
    SUPERSEDED,
    /** The memory of used tickets is full; wait for some to expire. */
    TOO_MANY
}
