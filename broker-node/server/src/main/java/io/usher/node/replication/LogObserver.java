package io.usher.node.replication;

import io.usher.core.Outcome;
import io.usher.core.Witness;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.state.BrokerView;

/**
 * Derives data of its own from the commands of the log and the state around them. Except for {@link #beforeSnapshot},
 * it is called by the thread that applies: it must be quick, must not throw, and must not keep a view.
 */
public interface LogObserver extends Witness {
    /** Observes nothing. */
    LogObserver NONE = new LogObserver() {
        @Override
        public void decided(BrokerView before, CommandContext context, Command command, Outcome outcome) {}

        @Override
        public void applied(BrokerView view) {}

        @Override
        public void restored(BrokerView view) {}

        @Override
        public void beforeSnapshot() {}
    };

    /** All commands of an entry were applied. */
    void applied(BrokerView view);

    /** The state was replaced by a snapshot: the commands in between are not reported. */
    void restored(BrokerView view);

    /** A snapshot is about to be written: after a restart, the commands so far may not be reported again. May block. */
    void beforeSnapshot();
}
