package io.usher.it.bench;

import static io.usher.it.bench.BenchPlan.DEFAULT_IN_FLIGHT;
import static io.usher.it.bench.BenchSample.Subject.ASSIGNMENT;
import static io.usher.it.bench.BenchSample.Subject.ASSIGNMENT_AT_HALF_PEAK;
import static io.usher.it.bench.BenchSample.Subject.ASSIGNMENT_BESIDE;
import static io.usher.it.bench.BenchSample.Subject.ETCD_PUT;
import static io.usher.it.bench.BenchSample.Subject.ETCD_PUT_AT_HALF_PEAK;
import static io.usher.it.bench.Figure.latency;
import static io.usher.it.bench.Figure.processorTime;
import static io.usher.it.bench.Figure.rate;

import io.usher.it.bench.BenchSample.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ratio of two figures of the same round, in which the effects of a busy or slow machine cancel out.
 *
 * @param moreIsBetter true for rates, false for times
 */
record Ratio(String description, Figure upper, Figure lower, boolean moreIsBetter) {

    /** In the order of the table. */
    static final List<Ratio> ALL = List.of(
            rates("assignments to puts of etcd", ASSIGNMENT, ETCD_PUT, DEFAULT_IN_FLIGHT),
            rates("the same, 1 in flight", ASSIGNMENT, ETCD_PUT, 1),
            rates("the same, 64 in flight", ASSIGNMENT, ETCD_PUT, 64),
            rates("assignments to PostgreSQL", ASSIGNMENT, Subject.POSTGRES, DEFAULT_IN_FLIGHT),
            rates("the same, batched transactions", ASSIGNMENT, Subject.POSTGRES_BATCHED, DEFAULT_IN_FLIGHT),
            rates("assignments to echoes", ASSIGNMENT, Subject.ECHO, DEFAULT_IN_FLIGHT),
            times("p50 of an assignment to a put, 1 in flight", latency(ASSIGNMENT, 1, 50), latency(ETCD_PUT, 1, 50)),
            rates("linearizable reads to echoes", Subject.READ, Subject.ECHO, DEFAULT_IN_FLIGHT),
            tail("p99 to p50 at half of the peak", ASSIGNMENT_AT_HALF_PEAK),
            tail("the same of etcd, at half of its own", ETCD_PUT_AT_HALF_PEAK),
            times(
                    "processor time of an assignment to a put",
                    processorTime(ASSIGNMENT, DEFAULT_IN_FLIGHT),
                    processorTime(ETCD_PUT, DEFAULT_IN_FLIGHT)),
            rates("assignments on a stream to calls", Subject.ASSIGNMENT_ON_A_STREAM, ASSIGNMENT, DEFAULT_IN_FLIGHT),
            rates("assignments to those beside", ASSIGNMENT, ASSIGNMENT_BESIDE, DEFAULT_IN_FLIGHT),
            rates("the same, 1 in flight", ASSIGNMENT, ASSIGNMENT_BESIDE, 1),
            rates("the same, 64 in flight", ASSIGNMENT, ASSIGNMENT_BESIDE, 64),
            rates("reads to those beside", Subject.READ, Subject.READ_BESIDE, DEFAULT_IN_FLIGHT));

    static Ratio rates(String description, Subject upper, Subject lower, int inFlight) {
        return new Ratio(description, rate(upper, inFlight), rate(lower, inFlight), true);
    }

    static Ratio times(String description, Figure upper, Figure lower) {
        return new Ratio(description, upper, lower, false);
    }

    private static Ratio tail(String description, Subject subject) {
        return times(description, latency(subject, 0, 99), latency(subject, 0, 50));
    }

    /**
     * Returns the same comparison by the servers' processor time: calls for each second of it, or the time of one call.
     * Empty where both figures are of one measurement.
     */
    Optional<Ratio> byProcessorTime() {
        Figure first = processorTime(upper.subject(), upper.inFlight());
        Figure second = processorTime(lower.subject(), lower.inFlight());
        return upper.subject() == lower.subject()
                ? Optional.empty()
                : Optional.of(new Ratio(
                        description, moreIsBetter ? second : first, moreIsBetter ? first : second, moreIsBetter));
    }

    /** Whether both were measured; another system may be missing on a machine. */
    boolean isMeasured(List<BenchSample> samples) {
        return upper.isMeasured(samples) && lower.isMeasured(samples);
    }

    /** Returns the ratios of the rounds in which both were measured. */
    Spread spread(List<BenchSample> samples) {
        Map<Integer, Double> above = upper.byRound(samples);
        return Spread.of(lower.byRound(samples).entrySet().stream()
                .flatMap(below ->
                        Optional.ofNullable(above.get(below.getKey())).map(value -> value / below.getValue()).stream())
                .toList());
    }
}
