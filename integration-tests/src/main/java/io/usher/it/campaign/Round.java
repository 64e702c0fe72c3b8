package io.usher.it.campaign;

import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.history.Coverage;
import io.usher.it.history.Violation;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.HostFleet;
import io.usher.it.traffic.RecordingClient;
import io.usher.it.traffic.Watcher;
import io.usher.it.traffic.Workload;
import io.usher.proto.v1.Pool;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * A new site, a series of faults under load, and the check of its history. The checker holds a whole history in memory,
 * so a long campaign consists of many rounds. Used once, by one thread.
 */
final class Round {
    static final String STUCK = "the site did not recover";

    private static final HostFleet.Shape HOSTS = new HostFleet.Shape(3, Farm.POOL, 6);

    private final Path folder;
    private final long seed;
    private final Load load;
    private final Consumer<String> progress;
    private final List<Fault> injected = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();

    /** What a round has done and found. */
    record Verdict(List<Fault> faults, int operations, Coverage coverage, List<Violation> violations) {}

    /** The clients of a round. There are more users than seats, so that some are refused. */
    record Load(int clients, Workload.Pace pace) {
        /** Leaves CPU time for other tests. */
        static final Load LIGHT = new Load(3, new Workload.Pace(20, Duration.ofMillis(150)));
        /** Several requests are in flight whenever a fault begins. */
        static final Load HEAVY = new Load(24, new Workload.Pace(20, Duration.ofMillis(20)));
    }

    /** @param seed of the workload */
    Round(Path folder, long seed, Load load, Consumer<String> progress) {
        this.folder = folder;
        this.seed = seed;
        this.load = load;
        this.progress = progress;
    }

    /** Returns brokers that every fault can hit. They take snapshots often, so that faults hit those, too. */
    static ClusterBuilder brokers() {
        return TestCluster.aCluster()
                .withRelays()
                .onDisksOfTheirOwn()
                .withClocksOfTheirOwn()
                .withJvmOptions("-Xmn16m")
                .with("election.least-timeout", "1s")
                .with("election.most-timeout", "2s")
                .with("snapshot.entries", "100");
    }

    /** Plays the steps until they end or the site does not recover from one. */
    Verdict play(ClusterBuilder brokers, Iterator<Step> steps) {
        try (TestCluster cluster = brokers.startIn(folder);
                CheckedRun run = new CheckedRun(cluster, folder, seed)) {
            CheckedRun.Result result;
            try {
                work(cluster, run, steps);
                result = run.finish();
            } catch (IllegalStateException e) {
                violations.add(new Violation(STUCK, e.getMessage() + "; " + describe(cluster)));
                result = run.abort();
            }
            violations.addAll(result.violations());
            return new Verdict(injected, result.history().operations().size(), result.coverage(), violations);
        }
    }

    private void work(TestCluster cluster, CheckedRun run, Iterator<Step> steps) {
        Waiting.until(
                "an answer of every broker",
                LoadedSite.LIMIT,
                () -> cluster.statuses().size() == cluster.brokers().size());
        cluster.awaitPrimary();
        RecordingClient administrator = run.client();
        Farm.setLeases(administrator, Duration.ofSeconds(8), Duration.ofSeconds(12));
        Watcher watcher = run.watch(Farm.setUp(administrator, Pool.newBuilder()));
        try (Workload people = new Workload(run.clients(load.clients()), run.hosts(HOSTS), load.pace(), seed)) {
            LoadedSite site = new LoadedSite(cluster, people);
            Injector injector = new Injector(site, violations::add);
            site.awaitRecovery();
            while (steps.hasNext()) {
                Step step = steps.next();
                ServerProcess primary = cluster.awaitPrimary();
                ServerProcess victim =
                        step.victim() == 0 ? primary : site.others(primary).get(step.victim() - 1);
                announce(step, victim);
                injector.play(step, victim);
                site.awaitRecovery();
                site.awaitSignOfLife(watcher);
                run.keepLog();
            }
        }
    }

    private static List<String> describe(TestCluster cluster) {
        return cluster.statuses().values().stream()
                .map(status -> status.getBroker() + " " + status.getRole() + " term=" + status.getTerm() + " applied="
                        + status.getAppliedIndex() + " " + status.getWarningsList())
                .toList();
    }

    private void announce(Step step, ServerProcess victim) {
        String role = step.victim() == 0 ? "primary " : "secondary ";
        injected.add(step.fault());
        step.second().ifPresent(injected::add);
        progress.accept("  " + LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " "
                + step.fault() + (step.fault() == Fault.BLACKOUT ? "" : " at " + role + victim)
                + step.second().map(fault -> ", and " + fault + " elsewhere").orElse(""));
    }
}
