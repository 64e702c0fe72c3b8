package io.usher.core;

import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.state.BrokerView;

/** Sees each command together with the state that it was decided on. It has no influence on the outcome. */
@FunctionalInterface
public interface Witness {
    /** Ignores all commands. */
    Witness NONE = (before, context, command, outcome) -> {};

    /**
     * A command was decided, and its events are not written yet. Not called for the repetition of a request.
     *
     * @param before valid only during the call
     */
    void decided(BrokerView before, CommandContext context, Command command, Outcome outcome);
}
