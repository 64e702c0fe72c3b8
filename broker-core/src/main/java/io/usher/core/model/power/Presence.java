package io.usher.core.model.power;

/**
 * What a driver finds under the id of a clone, and what the primary does about it. A driver that cannot tell fails: an
 * unknown machine is never absent.
 */
public enum Presence {
    ABSENT,
    /** Another operation holds it, so its mark cannot be relied on. */
    BUSY,
    /** It carries the mark of this clone. */
    OURS,
    /** Another machine has the id. */
    FOREIGN;

    /** What the primary does next. */
    public enum Step {
        /** Call the driver for the action, then look again. */
        CALL,
        WAIT,
        DONE,
        FAIL
    }

    /**
     * Only a look ends a creation or deletion, since a call may report success without having had an effect.
     *
     * @param isCreated whether this primary's call has completed the machine; an earlier one may have left half of it
     */
    public Step next(PowerAction action, boolean isCreated) {
        return switch (this) {
            case BUSY -> Step.WAIT;
            case OURS -> action == PowerAction.CREATE && isCreated ? Step.DONE : Step.CALL;
            case ABSENT -> action == PowerAction.CREATE ? Step.CALL : withoutMachine(action);
            case FOREIGN -> withoutMachine(action);
        };
    }

    private static Step withoutMachine(PowerAction action) {
        return action == PowerAction.DELETE || action == PowerAction.STOP ? Step.DONE : Step.FAIL;
    }
}
