package io.usher.core.model.power;

/** The power state of a host's machine. Only a host that is ON gets users. */
public enum PowerState {
    /** It runs, as far as the brokers know. Its host is lost if the agent is silent. */
    ON,
    /** Its driver has confirmed that it is off. */
    OFF,
    /** It is to be started; ends when its agent registers. */
    STARTING,
    /** It is to be switched off. */
    STOPPING,
    /** It is to be switched off and returned to its snapshot. */
    RESETTING,
    /** The latest action failed; the machine may be on or off. */
    FAILED,
    /** The host has no machine until its pool creates one from its template. */
    ABSENT,
    /** Its clone is to be created, and then started. */
    CREATING,
    /** Its clone is to be deleted. */
    DELETING;

    /** Whether it is on its way to ON. */
    public boolean isComingUp() {
        return this == STARTING || this == CREATING;
    }
}
