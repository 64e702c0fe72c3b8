package io.usher.node.api.membership;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes an upgrade without an administrator. Any broker raises the site to the floor as soon as all brokers support
 * that, since the primary may run the previous release, which would not. The primary raises it to the highest level
 * when the connected gateways and agents run this release too. Thread-safe.
 */
public final class AutomaticUpgrade {

    public static final Duration TICK = Duration.ofMillis(200);

    /** Between attempts: each one asks all brokers, or reads all hosts. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    /** Each attempt copies the whole state. */
    static final Duration AFTER_FAILED_BACKUP = Duration.ofMinutes(1);

    /** Includes the backup of the largest site. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(AutomaticUpgrade.class);

    private final Calls calls;
    private final ReplicatedBroker broker;
    private final BooleanSupplier isLeading;
    private final SiteUpgrade upgrade;
    private final LongSupplier nanoTime;

    private volatile boolean isBusy;
    private volatile long dueNanos;
    private volatile List<Condition> obstacles = List.of();

    public AutomaticUpgrade(
            Calls calls,
            ReplicatedBroker broker,
            BooleanSupplier isLeading,
            SiteUpgrade upgrade,
            LongSupplier nanoTime) {
        this.calls = calls;
        this.broker = broker;
        this.isLeading = isLeading;
        this.upgrade = upgrade;
        this.nanoTime = nanoTime;
        this.dueNanos = nanoTime.getAsLong();
    }

    /** Returns what an administrator has to correct. It is in this broker's status, which any release shows. */
    public List<Condition> conditions() {
        return next().isPresent() ? obstacles : List.of();
    }

    /** Called periodically, never by two threads at a time. */
    public void tick() {
        Optional<FeatureLevel> wanted = next();
        if (wanted.isPresent() && !isBusy && nanoTime.getAsLong() - dueNanos >= 0) {
            isBusy = true;
            attempt(wanted.get()).whenComplete((done, failure) -> finish(wanted.get(), failure));
        }
    }

    private Optional<FeatureLevel> next() {
        if (broker.isBelowFloor()) {
            return Optional.of(FeatureLevel.FLOOR);
        }
        return broker.siteLevel()
                .filter(level -> !level.covers(FeatureLevel.highest()) && isLeading.getAsBoolean())
                .map(level -> FeatureLevel.highest());
    }

    private CompletionStage<?> attempt(FeatureLevel wanted) {
        Call call = calls.openAtAnyLevel(TIMEOUT);
        return call.read(
                        Freshness.LINEARIZABLE,
                        // A broker that is still replaying its log asks for a level that the site may have.
                        view -> !view.featureLevel().covers(wanted)
                                && (wanted.equals(FeatureLevel.FLOOR)
                                        || UnfinishedUpgrade.of(view)
                                                .stragglers()
                                                .isEmpty()))
                .thenCompose(isDue -> isDue.value()
                        ? upgrade.raise(call, wanted)
                                .thenRun(() -> LOG.info("raised the site to feature level {}", wanted))
                        : CompletableFuture.completedFuture(null));
    }

    private void finish(FeatureLevel wanted, @Nullable Throwable failure) {
        Optional<ApiException> refusal = Optional.ofNullable(failure)
                .map(CallFailures::unwrap)
                .filter(ApiException.class::isInstance)
                .map(ApiException.class::cast);
        List<Condition> found =
                refusal.flatMap(e -> obstacle(wanted, e)).map(ConditionType.UPGRADE_BLOCKED::of).stream()
                        .toList();
        if (!found.equals(obstacles)) {
            found.forEach(condition -> LOG.warn("{}", condition.text()));
        }
        if (failure != null) {
            LOG.debug("the site was not raised to feature level {}; trying again", wanted, failure);
        }
        obstacles = found;
        boolean isDiskFailing = refusal.filter(AutomaticUpgrade::isOfBackup).isPresent();
        dueNanos = nanoTime.getAsLong() + (isDiskFailing ? AFTER_FAILED_BACKUP : PAUSE).toNanos();
        isBusy = false;
    }

    /** Above the floor, brokers that have yet to be upgraded are no fault: {@link UnfinishedUpgrade} lists them. */
    private static Optional<Problem> obstacle(FeatureLevel wanted, ApiException refusal) {
        if (isOfBackup(refusal)) {
            return Optional.of(new Problem(StatusMapping.explain(refusal).message(), ""));
        }
        if (refusal.reason() == ErrorReason.ERROR_REASON_LAST_ADMINISTRATOR) {
            return Optional.of(new Problem(
                    "the upgrade cannot finish, because only machines have the role admin, and would lose it",
                    "grant it to a person with 'usher role grant admin IDENTITY'"));
        }
        return refusal.details().stream()
                .filter(detail ->
                        wanted.equals(FeatureLevel.FLOOR) && detail.key().equals(SiteUpgrade.HOLDERS))
                .findFirst()
                .map(holders -> new Problem(
                        "this broker serves nobody until all brokers answer and run release 1.0.0 or later,"
                                + " and waits for " + holders.value(),
                        "start and upgrade these now, or remove them, or install 1.0.0 on all brokers first"));
    }

    private static boolean isOfBackup(ApiException refusal) {
        return refusal.reason() == ErrorReason.ERROR_REASON_UPGRADE_BACKUP_FAILED;
    }
}
