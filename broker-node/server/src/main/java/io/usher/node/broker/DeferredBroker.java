package io.usher.node.broker;

import io.usher.core.model.broker.FeatureLevel;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A placeholder for the replicated broker. The listeners of replication need a broker and must exist before replication
 * starts; until then every call is refused. Thread-safe.
 */
final class DeferredBroker implements ReplicatedBroker {

    private volatile Optional<ReplicatedBroker> started = Optional.empty();

    void started(ReplicatedBroker broker) {
        started = Optional.of(broker);
    }

    @Override
    public CompletionStage<Committed> submit(Submission submission) {
        return started.map(broker -> broker.submit(submission)).orElseGet(DeferredBroker::notReady);
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return started.map(broker -> broker.read(freshness, deadline, query)).orElseGet(DeferredBroker::notReady);
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return started.map(ReplicatedBroker::secondFactorPolicy).orElse(SecondFactorPolicy.OFF);
    }

    @Override
    public Optional<FeatureLevel> siteLevel() {
        return started.flatMap(ReplicatedBroker::siteLevel);
    }

    @Override
    public List<String> ruleZones() {
        return started.map(ReplicatedBroker::ruleZones).orElse(List.of());
    }

    @Override
    public NameForm names() {
        return started.map(ReplicatedBroker::names).orElse(NameForm.TO_THE_LETTER);
    }

    private static <T> CompletionStage<T> notReady() {
        return CompletableFuture.failedFuture(
                new ReplicationException(Meaning.NOT_READY, "this broker is starting; ask again, or ask another one"));
    }
}
