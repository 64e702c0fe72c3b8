package io.usher.core.model.broker;

/** Why a broker became the primary. */
public enum LeadCause {
    /** The former primary was gone, or the site was new. */
    ELECTION,
    /** An administrator ordered it. */
    PROMOTION,
    /** It has a higher priority than the elected broker. */
    PRIORITY,
    /** It has a higher priority, returned, and was stable for the configured time. */
    FAILBACK
}
