package io.usher.node.rotation;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.Command;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.Refusal;
import io.usher.core.decide.authority.Holders;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.wire.CallFailures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a rotation through its phases while this broker is the primary. It remembers nothing, so the next primary goes
 * on from the log and the brokers' files. Thread-safe.
 */
public final class RotationDriver {

    public static final Duration TICK = Duration.ofSeconds(1);

    private static final Duration TIME = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(RotationDriver.class);

    private final ReplicatedBroker log;
    private final LocalRotation local;
    private final RotatingBrokers brokers;
    private final BooleanSupplier isLeading;
    private final BooleanSupplier hasCaughtUp;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    /** A failure that lasts is logged once. */
    private final AtomicReference<String> lastFailure = new AtomicReference<>("");

    public RotationDriver(
            ReplicatedBroker log,
            LocalRotation local,
            RotatingBrokers brokers,
            BooleanSupplier isLeading,
            BooleanSupplier hasCaughtUp) {
        this.log = log;
        this.local = local;
        this.brokers = brokers;
        this.isLeading = isLeading;
        this.hasCaughtUp = hasCaughtUp;
    }

    /** Takes one step, unless the previous one is still running. */
    public void tick() {
        if (isBusy.compareAndSet(false, true)) {
            local.look(hasCaughtUp)
                    .thenCompose(isRotating -> isRotating && isLeading.getAsBoolean()
                            ? step().whenComplete((done, failure) -> report(Optional.ofNullable(failure)))
                            : nothing())
                    .whenComplete((done, failure) -> {
                        isBusy.set(false);
                        if (failure != null) {
                            LOG.debug("could not look after the CA rotation; will retry soon", failure);
                        }
                    });
        }
    }

    private void report(Optional<Throwable> failure) {
        String text = failure.map(CallFailures::plainText).orElse("");
        if (!text.equals(lastFailure.getAndSet(text)) && failure.isPresent()) {
            LOG.warn("the CA rotation cannot go on for now: {}", text);
        }
    }

    private record Agreed(Rotation rotation, boolean waitsForClients) {

        static Optional<Agreed> of(BrokerView view, LogTime now) {
            return view.security()
                    .rotations()
                    .inProgress()
                    .map(rotation -> new Agreed(
                            rotation,
                            rotation.phase() == RotationPhase.CLIENTS && new Holders(view, now).isAnyWaiting()));
        }
    }

    private CompletionStage<Void> step() {
        return log.read(
                        Freshness.LINEARIZABLE,
                        Deadline.after(TIME),
                        view -> Agreed.of(view, log.currentLogTime().orElse(view.now())))
                .thenCompose(found -> found.value().map(this::step).orElseGet(RotationDriver::nothing));
    }

    private CompletionStage<Void> step(Agreed agreed) {
        return local.createIfMissing(agreed.rotation())
                .thenCompose(created -> created.isPresent()
                        ? submit(new ProposeAuthorities(created.get()))
                        : brokers.completeAll().thenCompose(progress -> advance(agreed, progress)));
    }

    private CompletionStage<Void> advance(Agreed agreed, Map<BrokerId, BrokerProgress> progress) {
        AdvanceRotation completion = LocalRotation.completion(agreed.rotation()).orElseThrow();
        boolean isComplete =
                progress.values().stream().allMatch(broker -> broker.completed().equals(Optional.of(completion)));
        if (isComplete) {
            return agreed.waitsForClients() ? nothing() : submit(completion);
        }
        List<BrokerId> lacking = progress.keySet().stream()
                .filter(broker -> BrokerProgress.WITHOUT_KEYS.equals(progress.get(broker)))
                .toList();
        return lacking.isEmpty()
                ? nothing()
                : local.copy(completion.authorities())
                        .thenCompose(keys -> CompletableFuture.allOf(lacking.stream()
                                .map(broker -> brokers.complete(broker, keys)
                                        .thenAccept(found -> warnOfProblem(broker, found))
                                        .toCompletableFuture())
                                .toArray(CompletableFuture[]::new)));
    }

    private static void warnOfProblem(BrokerId broker, BrokerProgress progress) {
        if (!progress.problem().isEmpty()) {
            LOG.warn("broker {} cannot take the keys of the new CAs: {}", broker, progress.problem());
        }
    }

    private CompletionStage<Void> submit(Command command) {
        RequestId request = new RequestId(UUID.randomUUID().toString());
        return log.submit(new Submission(command, Optional.of(request), Deadline.after(TIME)))
                .thenAccept(committed -> {
                    if (committed.reply() instanceof Refusal refusal) {
                        throw new IllegalStateException("the site refused the next step: " + refusal.reason());
                    }
                });
    }

    private static CompletionStage<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }
}
