package io.usher.node.power.reconcile;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.model.host.Host;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.PrimaryTerm;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The time in which this primary may call a driver for one task, as the log has granted it. Not thread-safe. */
final class CallPermit {
    private static final Duration PROPOSAL_TIME = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(CallPermit.class);

    private final PrimaryTerm term;
    private final NanoClock clock;
    private long ends;

    CallPermit(PrimaryTerm term, NanoClock clock) {
        this.term = term;
        this.clock = clock;
        ends = clock.nanoTime();
    }

    /** Ask after a call's deadline was set, so that a pause of this broker in between cannot extend it. */
    boolean covers(Duration timeout) {
        return term.isCurrent() && ends - clock.nanoTime() >= timeout.toNanos();
    }

    /**
     * Asks for enough time for the commit and for a call that begins in the first half. Most machines need only one.
     *
     * @param request is given the limit
     * @return the host, if the permit was granted
     */
    Optional<Host> obtain(Duration timeout, Function<Duration, Command> request) throws InterruptedException {
        Duration limit = timeout.multipliedBy(2);
        long asked = clock.nanoTime();
        Optional<Host> granted = commit(term, request.apply(limit));
        if (granted.isPresent()) {
            ends = asked + limit.toNanos();
        }
        return granted;
    }

    /** Returns the host of a command for power, if that is known to have been carried out. */
    static Optional<Host> commit(PrimaryTerm term, Command command) throws InterruptedException {
        try {
            Committed committed = term.propose(command, Deadline.after(PROPOSAL_TIME))
                    .toCompletableFuture()
                    .get();
            return committed.reply() instanceof Answer.HostAnswer answer
                    ? Optional.of(answer.host())
                    : Optional.empty();
        } catch (ExecutionException e) {
            LOG.debug("{} was not committed; a later step tries again", command, e);
            return Optional.empty();
        }
    }
}
