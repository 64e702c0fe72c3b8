package io.usher.it.faults;

import io.usher.it.bench.EtcdCluster;
import io.usher.it.bench.UsherSite;
import io.usher.it.campaign.Campaign;
import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs faults and planned changes on a site of three brokers on this machine, and prints one table. */
@Command(
        name = "faults",
        mixinStandardHelpOptions = true,
        description = "Measures the downtime of three real brokers during faults and planned changes.",
        exitCodeList = {
            "0:passed",
            "1:a call was never answered, a trial failed, or a guarantee was violated",
            "2:wrong usage"
        })
public final class FaultsCommand implements Callable<Integer> {

    private static final int MAX_TRIALS = 10_000;
    /** The calls that wait out the longest pause must fit into the queues of the brokers and of the prober. */
    private static final int MAX_LOAD = 10_000;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--trials", defaultValue = "3", description = "Trials of each kind. Default: ${DEFAULT-VALUE}.")
    private int trials = 3;

    @Option(
            names = "--only",
            split = ",",
            description = "Any of: nothing, kill, stop, pause, partition, hang, full, promote, failback, add, remove.")
    private Set<FaultKind> only = EnumSet.allOf(FaultKind.class);

    @Option(
            names = "--load",
            arity = "0..1",
            fallbackValue = "2000",
            paramLabel = "RATE",
            description = "Background assignments per second; without a value ${FALLBACK-VALUE}.")
    private int load;

    @Option(names = "--no-etcd", description = "Leaves out the comparison with etcd.")
    private boolean withoutEtcd;

    @Option(names = "--heap", description = "A fixed heap for each broker. Default: that of 'usher server'.")
    private Optional<String> heap = Optional.empty();

    @Option(
            names = "--campaign",
            paramLabel = "MINUTES",
            description = "Injects random faults for this long and checks the history, instead of measuring.")
    private Optional<Integer> campaign = Optional.empty();

    @Option(names = "--seed", description = "Determines the faults of a campaign. Default: a random one.")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--brokers", description = "Number of brokers in a campaign, 3 to 5. Default: 3.")
    private Optional<Integer> brokers = Optional.empty();

    @Option(names = "--out", required = true, description = "Folder for the results and the brokers' data.")
    private Path out = Path.of("");

    /** Runs the command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FaultsCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (campaign.isPresent()) {
            return runCampaign(campaign.get());
        }
        if (seed.isPresent() || brokers.isPresent()) {
            throw new ParameterException(spec.commandLine(), "--seed and --brokers need --campaign");
        }
        if (trials < 1 || trials > MAX_TRIALS) {
            throw new ParameterException(
                    spec.commandLine(), "--trials must be 1 to " + MAX_TRIALS + ", found " + trials);
        }
        if (load < 0 || load > MAX_LOAD) {
            throw new ParameterException(spec.commandLine(), "--load must be 0 to " + MAX_LOAD + ", found " + load);
        }
        Path folder = Files.createDirectories(out).toAbsolutePath();
        FaultReport report = new FaultReport(measure(folder), measureEtcd(folder), load);
        String table = report.table();
        Files.writeString(folder.resolve("faults.txt"), table);
        Files.writeString(folder.resolve("faults.json"), report.json());
        System.out.println();
        System.out.print(table);
        System.out.println("figures: " + folder.resolve("faults.json"));
        return report.isWithoutFailures() ? 0 : 1;
    }

    private int runCampaign(int minutes) throws IOException {
        if (minutes < 1) {
            throw new ParameterException(spec.commandLine(), "--campaign must be at least 1 minute, found " + minutes);
        }
        int size = brokers.orElse(3);
        if (size < 3 || size > 5) {
            throw new ParameterException(spec.commandLine(), "--brokers must be 3 to 5, found " + size);
        }
        for (String option : List.of("--trials", "--only", "--load", "--heap")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(spec.commandLine(), option + " cannot be combined with --campaign");
            }
        }
        Path folder = Files.createDirectories(out).toAbsolutePath();
        if (!ClusterBuilder.canHaveFailingDisks(folder) || !ClusterBuilder.canHaveClocks()) {
            System.err.println("a campaign needs root, loop devices, the package faketime, and ext4 at " + folder);
            return ExitCode.USAGE;
        }
        long chosen = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1_000_000_000));
        return new Campaign(folder, size, System.out::println).run(chosen, Duration.ofMinutes(minutes)) ? 0 : 1;
    }

    private FaultReport.Etcd measureEtcd(Path folder) throws InterruptedException {
        SortedMap<FaultKind, List<Trial>> results = new TreeMap<>();
        Optional<String> version = withoutEtcd ? Optional.empty() : EtcdCluster.version();
        if (version.isEmpty()) {
            return new FaultReport.Etcd("", results);
        }
        for (FaultKind fault :
                only.stream().filter(EtcdFault.KINDS::contains).sorted().toList()) {
            boolean isRelayed = fault.site() == FaultKind.Site.RELAYED;
            try (EtcdCluster etcd = EtcdCluster.start(folder.resolve("etcd-" + fault.id()), isRelayed)) {
                Trials series = new Trials(etcd, load, line -> System.out.println("etcd: " + line));
                results.put(fault, series.run(fault, EtcdFault.of(fault, etcd), trials));
            }
        }
        return new FaultReport.Etcd(version.get(), results);
    }

    private SortedMap<FaultKind, List<Trial>> measure(Path folder) throws InterruptedException {
        SortedMap<FaultKind, List<Trial>> results = new TreeMap<>();
        for (FaultKind.Site kind : FaultKind.Site.values()) {
            List<FaultKind> wanted = EnumSet.copyOf(only).stream()
                    .filter(fault -> fault.site() == kind)
                    .toList();
            if (wanted.isEmpty()) {
                continue;
            }
            if (kind == FaultKind.Site.ON_DISKS && !ClusterBuilder.canHaveDisks(folder)) {
                System.out.println("skipped, because disk faults need root and loop devices: "
                        + String.join(
                                ", ", wanted.stream().map(FaultKind::title).toList()));
                continue;
            }
            try (UsherSite site = UsherSite.start(
                    kind.with(TestCluster.aCluster()), folder.resolve(kind.name()), UsherSite.fixedHeap(heap))) {
                for (FaultKind fault : wanted) {
                    results.put(fault, new Trials(site, load, System.out::println).run(fault, fault.on(site), trials));
                }
            }
        }
        return results;
    }
}
