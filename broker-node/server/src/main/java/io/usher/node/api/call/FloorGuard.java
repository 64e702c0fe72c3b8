package io.usher.node.api.call;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import io.usher.node.api.error.ApiException;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Refuses reads and commands while the site is below {@link FeatureLevel#FLOOR}, so that no code behind it needs to
 * know the rules of a lower level. Thread-safe.
 */
public final class FloorGuard implements ReplicatedBroker {

    private final ReplicatedBroker broker;
    private final BrokerId self;

    public FloorGuard(ReplicatedBroker broker, BrokerId self) {
        this.broker = broker;
        this.self = self;
    }

    @Override
    public CompletionStage<Committed> submit(Submission submission) {
        // A broker that has just started may not know the level yet.
        return isPassed()
                ? broker.submit(submission)
                : read(Freshness.LINEARIZABLE, submission.deadline(), view -> true)
                        .thenCompose(checked -> broker.submit(submission));
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return broker.read(freshness, deadline, guarded(query));
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> readOn(
            Executor thread, Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return broker.readOn(thread, freshness, deadline, guarded(query));
    }

    /** Levels only rise. */
    private boolean isPassed() {
        return broker.siteLevel().isPresent() && !broker.isBelowFloor();
    }

    private <T> Function<BrokerView, T> guarded(Function<BrokerView, T> query) {
        if (isPassed()) {
            return query;
        }
        return view -> {
            if (view.site().isPresent() && !view.featureLevel().covers(FeatureLevel.FLOOR)) {
                throw ApiException.of(
                        ErrorReason.ERROR_REASON_BROKER_NOT_SERVING,
                        new Detail("broker", self.value()),
                        new Detail(
                                "found",
                                "waiting to raise the site from feature level " + view.featureLevel() + " to "
                                        + FeatureLevel.FLOOR + " (see 'usher cluster status')"));
            }
            return query.apply(view);
        };
    }

    @Override
    public List<String> ruleZones() {
        return broker.ruleZones();
    }

    @Override
    public NameForm names() {
        return broker.names();
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return broker.secondFactorPolicy();
    }

    @Override
    public Optional<FeatureLevel> siteLevel() {
        return broker.siteLevel();
    }

    @Override
    public Optional<LogTime> currentLogTime() {
        return broker.currentLogTime();
    }

    @Override
    public boolean isUnsureOfLogTime() {
        return broker.isUnsureOfLogTime();
    }
}
