package io.usher.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Measures rates, latencies and processor time of all rows in turn, round after round. */
final class LoadBench {

    /** Allowance for what precedes and follows a measurement. */
    private static final Duration CONNECTING = Duration.ofMillis(500);

    private final List<BenchRow> rows;
    private final BenchPlan plan;
    private final Consumer<String> progress;
    private final List<BenchSample> samples = new ArrayList<>();

    LoadBench(List<BenchRow> rows, BenchPlan plan, Consumer<String> progress) {
        this.rows = rows;
        this.plan = plan;
        this.progress = progress;
    }

    /** Runs all rounds, every second one backwards, so that no system always follows the same other one. */
    List<BenchSample> run() throws InterruptedException {
        List<BenchRow> order = new ArrayList<>(rows);
        Duration perRow = plan.measured().plus(BenchPlan.LEAD_IN).plus(CONNECTING);
        for (int round = 1; round <= plan.rounds(); round++) {
            rows.stream().map(BenchRow::servers).distinct().forEach(Servers::awaitRest);
            long end = System.nanoTime() + perRow.toNanos() * rows.size();
            for (BenchRow row : order) {
                row.servers().putOffWork(Duration.ofNanos(end - System.nanoTime()));
                keep(measure(row, round));
            }
            Collections.reverse(order);
        }
        return List.copyOf(samples);
    }

    private BenchSample measure(BenchRow row, int round) throws InterruptedException {
        Optional<Double> peak = row.subject()
                .peak()
                .map(full -> Figure.rate(full, row.inFlight()).spread(samples).median());
        try (Target target = row.connect()) {
            List<Long> pids = row.servers().pids();
            Duration before = ProcessorTime.of(pids);
            Measured measured = peak.isPresent()
                    ? OpenLoop.run(target, peak.get() / 2, plan.meter())
                    : ClosedLoop.run(target, row.inFlight(), plan.meter());
            Duration used = inMeasuredTime(ProcessorTime.of(pids).minus(before));
            return new BenchSample(row.subject(), peak.isPresent() ? 0 : row.inFlight(), round, measured, used);
        }
    }

    /** The lead-in of each measurement uses processor time as well, at the same rate. */
    private Duration inMeasuredTime(Duration used) {
        double share = plan.measured().toNanos()
                / (double) plan.measured().plus(BenchPlan.LEAD_IN).toNanos();
        return Duration.ofNanos((long) (used.toNanos() * share));
    }

    private void keep(BenchSample sample) {
        samples.add(sample);
        Measured measured = sample.measured();
        progress.accept(String.format(
                Locale.ROOT,
                "round %d of %d: %s%s: %,.0f/s, p50 %.2f ms, p99 %.2f ms, %.0f us of processor time%s",
                sample.round(),
                plan.rounds(),
                sample.subject().title(),
                sample.inFlight() == 0 ? "" : ", " + sample.inFlight() + " in flight",
                measured.rate(),
                measured.millis(50),
                measured.millis(99),
                sample.processorMicrosPerCall(),
                measured.failed() == 0 ? "" : ", " + measured.failed() + " FAILED: " + measured.firstFailure()));
    }
}
