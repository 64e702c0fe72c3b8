package io.usher.node.telemetry;

/** How much is logged. */
public enum LogThreshold {
    /** Nothing. */
    OFF,
    /** Failures that need an operator. */
    ERROR,
    /** Problems that the broker has handled. */
    WARN,
    /** Changes: of role, membership, host state, snapshots. */
    INFO,
    /** Every request. */
    DEBUG,
    /** Everything, including the libraries' trace output. */
    TRACE
}
