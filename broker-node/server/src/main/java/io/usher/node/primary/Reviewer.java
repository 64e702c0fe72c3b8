package io.usher.node.primary;

import io.usher.core.command.Command;
import io.usher.core.model.LogTime;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.util.List;
import java.util.function.Supplier;

/**
 * Proposes reviews that would record, advise or notify something. It keeps no state: hold times start in the replicated
 * state, and so continue under the next primary. Thread-safe.
 */
final class Reviewer extends PeriodicDuty {

    private final Due due;

    /** Predicts which reviews would have a result. */
    @FunctionalInterface
    interface Due {
        List<? extends Command> of(BrokerView view, LogTime now);
    }

    Reviewer(PrimaryTerm term, ReplicatedBroker broker, Due due) {
        super(term, broker);
        this.due = due;
    }

    @Override
    Supplier<List<? extends Command>> look(BrokerView view, LogTime now) {
        List<? extends Command> reviews = due.of(view, now);
        return () -> reviews;
    }
}
