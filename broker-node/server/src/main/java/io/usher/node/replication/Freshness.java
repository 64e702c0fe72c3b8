package io.usher.node.replication;

/** How fresh a read must be. */
public enum Freshness {
    /** Reflects everything acknowledged before the read began; needs a quorum. */
    LINEARIZABLE,
    /** Reflects the entries that this broker has applied. */
    STALE
}
