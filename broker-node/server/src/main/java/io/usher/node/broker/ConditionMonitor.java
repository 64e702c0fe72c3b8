package io.usher.node.broker;

import io.usher.node.condition.ListedCondition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the site's conditions regularly, for the metrics and for notifications. Thread-safe. */
final class ConditionMonitor {
    static final Duration TICK = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(ConditionMonitor.class);

    private final Supplier<CompletionStage<List<ListedCondition>>> source;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private final AtomicBoolean hasStarted = new AtomicBoolean();
    private volatile List<ListedCondition> latest = List.of();

    ConditionMonitor(Supplier<CompletionStage<List<ListedCondition>>> source) {
        this.source = source;
    }

    List<ListedCondition> latest() {
        return latest;
    }

    /** Skips the first tick, which would delay the start of the broker. */
    void tick() {
        if (hasStarted.getAndSet(true) && isReading.compareAndSet(false, true)) {
            CompletableFuture.completedStage(source).thenCompose(Supplier::get).whenComplete((found, failure) -> {
                if (failure == null) {
                    latest = found;
                } else {
                    LOG.warn("cannot read the site's conditions: {}", failure.getMessage());
                }
                isReading.set(false);
            });
        }
    }
}
