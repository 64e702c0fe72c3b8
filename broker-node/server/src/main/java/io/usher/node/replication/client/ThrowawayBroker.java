package io.usher.node.replication.client;

import com.google.common.primitives.Bytes;
import io.usher.core.Outcome;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.OutcomeListener;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.LogEntryCodec;
import io.usher.node.replication.codec.Proposal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A site in memory, for the warm-up: commands are encoded, decoded and applied, but reach no log. Thread-safe. */
public final class ThrowawayBroker implements ReplicatedBroker {

    private final Replica replica = new Replica(OutcomeListener.NONE);

    @Override
    public synchronized CompletionStage<Committed> submit(Submission submission) {
        Proposal proposal = new Proposal(submission.request(), submission.command(), submission.origin());
        byte[] entry = Bytes.concat(
                LogEntryCodec.join(List.of(CommandCodec.encode(proposal))),
                LogEntryCodec.stamp(new LogTime(System.currentTimeMillis()), replica.featureLevel()));
        Replica.Position next = new Replica.Position(1, Math.max(0, replica.appliedIndex()) + 1);
        Outcome outcome = replica.apply(next, LogEntryCodec.decode(ByteBuffer.wrap(entry)))
                .get(0);
        return CompletableFuture.completedFuture(new Committed(outcome.position(), outcome.time(), outcome.reply()));
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return CompletableFuture.completedFuture(replica.read(query));
    }

    @Override
    public List<String> ruleZones() {
        return replica.ruleZones();
    }

    @Override
    public NameForm names() {
        return replica.names();
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return replica.secondFactorPolicy();
    }
}
