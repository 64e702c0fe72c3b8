package io.usher.core.model.power;

import java.util.List;

/** What a driver does with a machine. Each action may be repeated. */
public enum PowerAction {
    /** Switches it on. */
    START,
    /** Switches it off. */
    STOP,
    /** Switches it off and returns it to its snapshot. */
    RESET,
    /** Creates a clone, and leaves it off. */
    CREATE,
    /** Switches a clone off and deletes it with its disks. */
    DELETE;

    /** Those that an administrator can ask for. The reset of a clone deletes it. */
    public static final List<PowerAction> REQUESTS = List.of(START, STOP, RESET);
}
