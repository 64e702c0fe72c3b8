package io.usher.core.model.power;

/** What a driver does with a machine. Each action may be repeated. */
public enum PowerAction {
    /** Switches it on. */
    START,
    /** Switches it off. */
    STOP,
    /** Switches it off and returns it to its snapshot. */
    RESET
}
