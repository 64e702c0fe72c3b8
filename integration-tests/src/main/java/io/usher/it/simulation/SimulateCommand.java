package io.usher.it.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Simulates logon storms and broken hosts, and prints a table for each. */
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        description = "Simulates logon storms and compares how evenly Usher and simple algorithms fill a pool.",
        exitCodeList = {"0:simulated", "1:failed", "2:wrong usage"})
public final class SimulateCommand implements Callable<Integer> {

    // Fewer hosts would have too few seats.
    private static final int MIN_HOSTS = 200;
    private static final int MAX_HOSTS = 20_000;
    private static final int MAX_SEEDS = 1_000;
    private static final int WEEK_SEEDS = 9;
    private static final int OUTAGE_SEEDS = 15;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--quick", description = "Quick run: 200 hosts, two seeds, stale reports only.")
    private boolean quick;

    @Option(names = "--hosts", description = "Only pools of this many hosts, 200 to 20000.")
    private Optional<Integer> hosts = Optional.empty();

    @Option(names = "--seeds", description = "How many pools of 200 hosts of each kind, 1 to 1000.")
    private Optional<Integer> seeds = Optional.empty();

    @Option(names = "--week", description = "Instead of storms, simulate what power management saves in a week.")
    private boolean week;

    @Option(names = "--broken", description = "Simulate only the pools with broken hosts.")
    private boolean broken;

    @Option(names = "--out", required = true, description = "Folder for the results and the chart.")
    private Path out = Path.of("");

    /** Runs the command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        System.setProperty("java.awt.headless", "true");
        System.exit(new CommandLine(new SimulateCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        hosts.ifPresent(number -> requireRange("--hosts", number, MIN_HOSTS, MAX_HOSTS));
        seeds.ifPresent(number -> requireRange("--seeds", number, 1, MAX_SEEDS));
        if (week) {
            publish("week.txt", WeekReport.table(seeds.orElse(quick ? 1 : WEEK_SEEDS)));
            return 0;
        }
        if (!broken) {
            simulateStorms();
            System.out.println();
        }
        publish("broken-hosts.txt", OutageReport.table(seeds.orElse(quick ? 1 : OUTAGE_SEEDS)));
        return 0;
    }

    private void publish(String file, String table) throws IOException {
        Files.writeString(Files.createDirectories(out).resolve(file), table);
        System.out.print(table);
    }

    private void simulateStorms() throws IOException {
        SimulationPlan plan = quick ? SimulationPlan.quick() : SimulationPlan.full();
        plan = hosts.map(plan::withHosts).orElse(plan);
        plan = seeds.map(plan::withSeeds).orElse(plan);
        SimulationReport report = simulate(plan);
        Path folder = Files.createDirectories(out).toAbsolutePath();
        String table = report.table();
        Files.writeString(folder.resolve("placement.txt"), table);
        Files.writeString(folder.resolve("placement.json"), report.json());
        System.out.println();
        System.out.print(table);
        System.out.println("figures: " + folder.resolve("placement.json"));
        PlacementPicture.write(report, folder.resolve("placement.png"));
        System.out.println("picture: " + folder.resolve("placement.png"));
    }

    private static SimulationReport simulate(SimulationPlan plan) {
        List<SimulationSample> samples = new ArrayList<>();
        for (Scenario scenario : plan.scenarios()) {
            System.out.printf(
                    Locale.ROOT,
                    "%s, %,d of them, %,d + %,d logons, reports %d s old%n",
                    scenario.kind().text(),
                    scenario.hosts(),
                    scenario.before(),
                    scenario.storm(),
                    scenario.reportSeconds());
            samples.addAll(LongStream.rangeClosed(1, plan.seedsOf(scenario))
                    .boxed()
                    .flatMap(seed -> List.of(Contender.values()).stream().map(contender -> new Pool(contender, seed)))
                    .toList()
                    .parallelStream()
                    .map(pool -> pool.sample(scenario))
                    .toList());
        }
        return new SimulationReport(samples);
    }

    private void requireRange(String option, int found, int min, int max) {
        if (found < min || found > max) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), option + " must be " + min + " to " + max + ", found " + found);
        }
    }

    /** The work of one simulation: an algorithm and a pool. */
    private record Pool(Contender contender, long seed) {

        SimulationSample sample(Scenario scenario) {
            return new SimulationSample(scenario, contender, seed, Simulation.run(scenario, contender, seed));
        }
    }
}
