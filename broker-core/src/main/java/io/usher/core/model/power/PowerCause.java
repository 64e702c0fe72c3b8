package io.usher.core.model.power;

/** Why a machine was last started, stopped or reset. */
public enum PowerCause {
    /** It was done outside Usher, or before the host had a machine. */
    EXTERNAL,
    /** An administrator asked for it. */
    ADMINISTRATOR,
    /** A user asked for a session. */
    DEMAND,
    /** Its pool had too few spare seats. */
    SPARE_SEATS,
    /** Its pool had fewer hosts than its minimum. */
    MINIMUM,
    /** It was not needed for the stop delay of its pool. */
    IDLE,
    /** Its pool resets hosts after log-off. */
    LOG_OFF,
    /** A rolling schedule needed it. */
    MAINTENANCE,
    /** The template of its pool, or the maximum of machines, has changed. */
    TEMPLATE,
    /** It was a clone that had failed. */
    FAILURE,
    /** Other hosts of its pool had reached the load ceiling. */
    HIGH_LOAD
}
