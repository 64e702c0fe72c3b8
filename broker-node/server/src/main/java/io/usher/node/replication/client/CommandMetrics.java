package io.usher.node.replication.client;

import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.model.StoredNames;
import io.usher.node.replication.Committed;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.telemetry.Latency;
import io.usher.node.telemetry.OutcomeSeries;
import org.jspecify.annotations.Nullable;

/** Metrics of the commands that this broker received: their number and duration by outcome. Thread-safe. */
public final class CommandMetrics implements Collector {

    private final Histogram durations = Latency.histogram(
            "usher_command_duration_seconds",
            "Time from submitting a command to this broker until its result, including replication.",
            "command",
            "outcome");

    /** One look-up for each type of command. */
    private final ClassValue<OutcomeSeries<Outcome, DistributionDataPoint>> kinds = new ClassValue<>() {
        @Override
        protected OutcomeSeries<Outcome, DistributionDataPoint> computeValue(Class<?> type) {
            return series(durations, StoredNames.of(type));
        }
    };

    /** The outcome of a command: carried out, refused by the rules, or one of {@link Meaning}. */
    private enum Outcome {
        DONE,
        REFUSED,
        NO_PRIMARY,
        OVERLOADED,
        NOT_READY,
        EXPIRED,
        TOO_LARGE,
        OUTCOME_UNKNOWN;

        static Outcome of(Meaning meaning) {
            return switch (meaning) {
                case NO_PRIMARY -> NO_PRIMARY;
                case OVERLOADED -> OVERLOADED;
                case NOT_READY -> NOT_READY;
                case EXPIRED -> EXPIRED;
                case TOO_LARGE -> TOO_LARGE;
                case OUTCOME_UNKNOWN -> OUTCOME_UNKNOWN;
            };
        }
    }

    /** Static, since a type keeps its value until it is unloaded, and the value must not refer to this object. */
    private static OutcomeSeries<Outcome, DistributionDataPoint> series(Histogram durations, String command) {
        return new OutcomeSeries<>(Outcome.class, outcome -> durations.labelValues(command, outcome));
    }

    /**
     * A command has ended.
     *
     * @param begin when it arrived, by {@link System#nanoTime()}
     * @param committed empty, as null, when it failed
     */
    void ended(Command command, long begin, @Nullable Committed committed, @Nullable Throwable failure) {
        Outcome outcome;
        if (committed != null) {
            outcome = committed.reply() instanceof Refusal ? Outcome.REFUSED : Outcome.DONE;
        } else {
            outcome = failure instanceof ReplicationException known
                    ? Outcome.of(known.meaning())
                    : Outcome.OUTCOME_UNKNOWN;
        }
        kinds.get(command.getClass()).of(outcome).observe(Latency.since(begin));
    }

    @Override
    public MetricSnapshot collect() {
        return durations.collect();
    }
}
