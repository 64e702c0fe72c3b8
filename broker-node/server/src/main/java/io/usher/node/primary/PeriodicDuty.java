package io.usher.node.primary;

import io.usher.core.command.Command;
import io.usher.core.model.LogTime;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A duty of the primary: at every tick it reads the state and proposes the commands that are due. Where a proposal
 * fails, the command is still due at the next tick. Thread-safe.
 */
abstract class PeriodicDuty {

    private static final Duration TIME = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicDuty.class);

    private final PrimaryTerm term;
    private final ReplicatedBroker broker;
    private final AtomicBoolean busy = new AtomicBoolean();

    /** @param term the commands are proposed in this term alone */
    PeriodicDuty(PrimaryTerm term, ReplicatedBroker broker) {
        this.term = term;
        this.broker = broker;
    }

    /**
     * Reads the state from which the commands are derived.
     *
     * @param view of the state, under its lock
     * @param now the log time that a command would get
     * @return the commands that are due; called outside the lock
     */
    abstract Supplier<? extends List<? extends Command>> look(BrokerView view, LogTime now);

    /**
     * Receives the answer to a command.
     *
     * @return whether more may be due at once
     */
    boolean answered(Command command, Committed committed) {
        return false;
    }

    /** Proposes what is due, unless commands of an earlier tick are in flight. */
    void tick() {
        if (busy.compareAndSet(false, true)) {
            round().whenComplete((done, failure) -> {
                busy.set(false);
                if (failure != null) {
                    LOG.debug("{} failed; the next tick tries again", getClass().getSimpleName(), failure);
                }
            });
        }
    }

    private CompletionStage<Boolean> round() {
        return broker.read(
                        Freshness.STALE,
                        Deadline.after(TIME),
                        view -> look(view, term.now().max(view.now())))
                .thenCompose(due -> propose(due.value().get()))
                .thenCompose(more -> more ? round() : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> propose(List<? extends Command> commands) {
        List<CompletableFuture<Boolean>> answers = commands.stream()
                .map(command -> term.propose(command, Deadline.after(TIME))
                        .thenApply(committed -> answered(command, committed))
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().anyMatch(CompletableFuture::join));
    }
}
