package io.usher.node.api.call;

import io.usher.core.DryRun;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Reply;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.Submission;
import io.usher.node.wire.CallFailures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Decides the commands of a dry run: on the current state, as the primary has it, and without a log entry. Thread-safe.
 *
 * @param site the real one
 */
record DryRunBroker(ReplicatedBroker site) implements ReplicatedBroker {

    /**
     * Returns the answer that a command would get.
     *
     * @return with the position of the last applied command, since this one has none
     */
    @Override
    public CompletionStage<Committed> submit(Submission submission) {
        return site.read(Freshness.LINEARIZABLE, submission.deadline(), view -> decide(view, submission))
                .thenApply(found -> new Committed(found.applied(), found.time(), found.value()))
                .exceptionally(failure -> {
                    throw translate(CallFailures.unwrap(failure));
                });
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return site.secondFactorPolicy();
    }

    @Override
    public NameForm names() {
        return site.names();
    }

    /** Without a primary, the error for reads advises a stale read, which is no use for a change. */
    static CompletionException translate(Throwable failure) {
        return new CompletionException(
                failure instanceof ReplicationException refused && refused.meaning() == Meaning.NO_PRIMARY
                        ? new ReplicationException(Meaning.NO_PRIMARY, "only the primary can evaluate a change")
                        : failure);
    }

    private Reply decide(BrokerView view, Submission submission) {
        CommandContext supposed = new CommandContext(
                view.applied().untaken(),
                site.currentLogTime().orElseGet(() -> new LogTime(System.currentTimeMillis())),
                submission.request(),
                submission.origin());
        return DryRun.of(view, supposed, submission.command());
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return site.read(freshness, deadline, query);
    }
}
