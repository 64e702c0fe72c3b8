package io.usher.it.bench;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import io.usher.it.cluster.Closing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Measures the start and the first logon storm. Every storm meets new servers that have not had one. */
final class ColdBench {

    private final Map<String, Function<Path, ReplicatedServers>> systems;
    private final Plan plan;
    private final Path folder;
    private final ColdReport report;

    record Plan(int rounds, int writes, Duration idle) {
        static final Plan FULL = new Plan(3, 20_000, Duration.ofMinutes(2));
        static final Plan QUICK = new Plan(1, 2_000, Duration.ZERO);
    }

    /** Servers that wait for their storm. */
    private record Idle(String system, String moment, ReplicatedServers servers, Runnable before) {}

    /** @param systems starts each system in a folder, by its name in the table */
    ColdBench(
            Map<String, Function<Path, ReplicatedServers>> systems, Plan plan, Path folder, Consumer<String> progress) {
        this.systems = systems;
        this.plan = plan;
        this.folder = folder;
        this.report = new ColdReport(plan.writes(), progress);
    }

    ColdReport run(int rounds) throws InterruptedException {
        List<String> order = List.copyOf(systems.keySet());
        for (int round = 1; round <= rounds; round++) {
            Path ofRound = folder.resolve("round-" + round);
            for (String system : order) {
                try (ReplicatedServers servers = start(system, ofRound.resolve("start"))) {
                    report.add(system, servers.startup());
                    report.add(system, "after the start", Storm.on(servers, plan.writes(), () -> {}));
                }
            }
            afterIdleTime(order, ofRound);
            order = Lists.reverse(order);
        }
        return report;
    }

    /** All servers are idle at the same time, which shortens a round by many minutes. */
    private void afterIdleTime(List<String> order, Path ofRound) throws InterruptedException {
        List<Idle> waiting = new ArrayList<>();
        try {
            for (String system : order) {
                waiting.add(new Idle(system, "after idle time", start(system, ofRound.resolve("idle")), () -> {}));
            }
            for (String system : order) {
                ReplicatedServers servers = start(system, ofRound.resolve("failover"));
                waiting.add(new Idle(system, "after a failover", servers, servers::killPrimary));
            }
            Thread.sleep(plan.idle().toMillis());
            while (!waiting.isEmpty()) {
                Idle next = waiting.remove(0);
                try (ReplicatedServers servers = next.servers()) {
                    report.add(next.system(), next.moment(), Storm.on(servers, plan.writes(), next.before()));
                }
            }
        } finally {
            Closing.all(Lists.transform(waiting, Idle::servers));
        }
    }

    private ReplicatedServers start(String system, Path parent) {
        return requireNonNull(systems.get(system)).apply(parent.resolve(system));
    }
}
