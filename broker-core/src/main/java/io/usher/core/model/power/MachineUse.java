package io.usher.core.model.power;

/** Whether a machine may hold the files of a user. */
public enum MachineUse {
    /** It had a session since its latest reset, or was never reset. */
    USED,
    /** Its driver has confirmed a reset, and its agent has yet to restart. */
    RESET,
    /** It has had no session since its reset. */
    CLEAN
}
