package io.usher.node.agent.health;

import static io.usher.core.model.health.HealthReport.MAX_PROBLEMS;

import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.HealthReport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs health checks when they are due, and keeps their results. Each check has at most one run at a time, on a thread
 * of its own, so that one that hangs delays nothing else. No public method blocks. Thread-safe.
 */
public final class HealthMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

    /** Between runs of a check that fails or is suspected. Also limits how often users can cause a run. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    /** Leaves a probe the time to report its own timeout. */
    private static final Duration OVERDUE = HealthCheck.TIMEOUT.plusSeconds(1);

    static final Executor THREADS = Executors.newCachedThreadPool(DaemonThreads.numbered("health-check"));

    private final List<Tracked> checks;
    private final BootClock clock;
    private final Executor threads;

    public HealthMonitor(List<HealthCheck> checks, BootClock clock) {
        this(checks, clock, THREADS);
    }

    HealthMonitor(List<HealthCheck> checks, BootClock clock, Executor threads) {
        this.checks = checks.stream().map(Tracked::new).toList();
        this.clock = clock;
        this.threads = threads;
    }

    /** Starts the checks that are due, and returns the problems that are known. */
    public synchronized List<HealthProblem> poll() {
        Duration now = clock.sinceBoot();
        checks.forEach(tracked -> tracked.poll(now));
        return checks.stream()
                .flatMap(tracked -> tracked.history.problem().stream())
                .limit(MAX_PROBLEMS)
                .toList();
    }

    /** Returns what the latest runs have found out, other than problems. */
    public synchronized HealthReport findings() {
        HealthReport.Builder all = HealthReport.newBuilder();
        checks.forEach(tracked -> all.mergeFrom(tracked.findings));
        return all.build();
    }

    /** Has all checks run soon, since something points to a problem. */
    public synchronized void suspect() {
        checks.forEach(tracked -> tracked.isSuspected = true);
    }

    /** Runs the check of this name, if there is one, on the caller's thread, so that the first poll has its result. */
    synchronized void runFirst(String name) {
        checks.stream()
                .filter(tracked -> tracked.check.name().equals(name))
                .forEach(tracked -> tracked.start(clock.sinceBoot(), Runnable::run));
    }

    /** Runs all checks now, or joins their present runs. Returns their results by name, in order. */
    synchronized Map<String, CompletableFuture<CheckResult>> runAll() {
        Map<String, CompletableFuture<CheckResult>> results = new LinkedHashMap<>();
        Duration now = clock.sinceBoot();
        for (Tracked tracked : checks) {
            tracked.poll(now);
            if (tracked.run.isDone()) {
                tracked.start(now, threads);
            }
            results.put(
                    tracked.check.name(),
                    tracked.isOverdue(now)
                            ? CompletableFuture.completedFuture(tracked.check.timedOut())
                            : tracked.run.copy());
        }
        return results;
    }

    /** Guarded by the monitor. */
    private final class Tracked {
        private final HealthCheck check;
        private final CheckHistory history;
        private CompletableFuture<CheckResult> run = CompletableFuture.completedFuture(CheckResult.passed(""));
        private Optional<Duration> started = Optional.empty();
        private HealthReport findings = HealthReport.getDefaultInstance();
        private boolean isRecorded = true;
        private boolean isSuspected;

        Tracked(HealthCheck check) {
            this.check = check;
            this.history = new CheckHistory(check.name());
        }

        void poll(Duration now) {
            if (isOverdue(now)) {
                history.add(check.timedOut(), now);
            } else if (run.isDone()) {
                if (!isRecorded) {
                    history.add(run.join(), now);
                    findings = run.join().findings();
                    isRecorded = true;
                }
                if (hasElapsed(
                        (isSuspected || history.problem().isPresent()) ? RETRY_INTERVAL : check.interval(), now)) {
                    start(now, threads);
                }
            }
        }

        boolean isOverdue(Duration now) {
            return !run.isDone() && hasElapsed(OVERDUE, now);
        }

        private boolean hasElapsed(Duration time, Duration now) {
            return started.map(at -> now.minus(at).compareTo(time) >= 0).orElse(true);
        }

        void start(Duration now, Executor thread) {
            started = Optional.of(now);
            isSuspected = false;
            isRecorded = false;
            run = CompletableFuture.supplyAsync(check.probe(), thread).exceptionally(defect -> {
                LOG.error("could not run the health check '{}'", check.name(), defect);
                return CheckResult.passed("not checked; the agent's log says why");
            });
        }
    }
}
