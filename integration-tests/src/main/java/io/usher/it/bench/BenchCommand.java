package io.usher.it.bench;

import com.google.common.primitives.Booleans;
import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.SiteTls;
import io.usher.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Benchmarks a site of three brokers on this machine and prints one table. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Measures a site of three brokers on this machine, beside a bare gRPC echo, etcd and PostgreSQL.",
        exitCodeList = {
            "0:measured",
            "1:a call failed and the results are invalid, or the primary changed under steady load",
            "2:wrong usage"
        })
public final class BenchCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--quick", description = "Smoke test of a minute or two; the results are not meaningful.")
    private boolean quick;

    @Option(names = "--rounds", description = "Number of measurement rounds.")
    private Optional<Integer> rounds = Optional.empty();

    @Option(names = "--kills", description = "How often the primary is killed after the last round. Default: never.")
    private int kills;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "Load on each site before the first round.")
    private Optional<Integer> warmUp = Optional.empty();

    @Option(
            names = "--beside",
            paramLabel = "DIR",
            description = "Another Usher installation (the folder with bin and lib) to compare with.")
    private Optional<Path> beside = Optional.empty();

    @Option(names = "--no-etcd", description = "Leaves etcd out, even where it is installed.")
    private boolean withoutEtcd;

    @Option(names = "--no-postgres", description = "Leaves PostgreSQL out, even where it is installed.")
    private boolean withoutPostgres;

    @Option(
            names = "--steady",
            paramLabel = "MINUTES",
            description = "Only runs full load for this long, and counts elections.")
    private Optional<Integer> steady = Optional.empty();

    @Option(
            names = "--idle",
            arity = "0..1",
            fallbackValue = "5",
            paramLabel = "MINUTES",
            description = "Only measures memory and CPU time of an idle site. Default: ${FALLBACK-VALUE} minutes.")
    private Optional<Integer> idle = Optional.empty();

    @Option(names = "--cold", description = "Measures new brokers: their start, and their first logon storm.")
    private boolean cold;

    @Option(names = "--tls", description = "Uses mutual TLS for Usher and etcd, among the servers too.")
    private boolean withTls;

    private Optional<SiteTls> tls = Optional.empty();

    @Option(names = "--heap", description = "A fixed heap for each broker. Default: that of 'usher server'.")
    private Optional<String> heap = Optional.empty();

    @Option(names = "--jvm", paramLabel = "OPTION", description = "JVM option for the brokers, such as --jvm=-Xmx2g.")
    private List<String> jvm = List.of();

    @Option(names = "--out", required = true, description = "Folder for the results and the brokers' data.")
    private Path out = Path.of("");

    /** Runs the command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BenchCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        steady.ifPresent(minutes -> requirePositive("--steady", minutes));
        idle.ifPresent(minutes -> requirePositive("--idle", minutes));
        rounds.ifPresent(count -> requirePositive("--rounds", count));
        warmUp.ifPresent(seconds -> requirePositive("--warm-up", seconds));
        if (Booleans.countTrue(steady.isPresent(), idle.isPresent(), cold) > 1) {
            throw new ParameterException(spec.commandLine(), "expected only one of --steady, --idle and --cold");
        }
        Path folder = Files.createDirectories(out).toAbsolutePath();
        if (withTls) {
            tls = Optional.of(SiteTls.create(folder.resolve("tls")));
        }
        if (idle.isPresent()) {
            IdleBench.run(folder.resolve("usher"), idle.get(), BenchCommand::say);
            return 0;
        }
        if (steady.isPresent()) {
            return holdOn(Duration.ofMinutes(steady.get()), folder);
        }
        if (cold) {
            return measureCold(folder);
        }
        BenchPlan defaults = quick ? BenchPlan.QUICK : BenchPlan.FULL;
        BenchPlan plan = new BenchPlan(
                rounds.orElse(defaults.rounds()),
                warmUp.map(Duration::ofSeconds).orElse(defaults.warmUp()),
                defaults.measured());
        BenchReport report = measure(plan, folder);
        System.out.println();
        System.out.print(report.table());
        System.out.println("figures: " + folder.resolve("bench.json"));
        return report.isWithoutFailures() ? 0 : 1;
    }

    private void requirePositive(String option, int value) {
        if (value < 1) {
            throw new ParameterException(spec.commandLine(), option + " must be 1 or more, found " + value);
        }
    }

    private ClusterBuilder cluster() {
        return TestCluster.aCluster().withTls(tls);
    }

    private List<String> jvmOptions() {
        return Stream.concat(UsherSite.fixedHeap(heap).stream(), jvm.stream()).toList();
    }

    private Installation installation(Path home) {
        try {
            return new Installation(
                    home.toAbsolutePath(), Installation.ofThisBuild().java());
        } catch (IllegalStateException e) {
            throw new ParameterException(spec.commandLine(), "--beside: " + e.getMessage(), e);
        }
    }

    private int measureCold(Path folder) throws IOException, InterruptedException {
        Map<String, Function<Path, ReplicatedServers>> systems = new LinkedHashMap<>();
        systems.put("Usher", in -> UsherSite.start(cluster(), in, jvmOptions()));
        beside.map(this::installation)
                .ifPresent(home ->
                        systems.put("beside", in -> UsherSite.start(cluster().from(home), in, jvmOptions())));
        if (!withoutEtcd && EtcdCluster.isInstalled()) {
            systems.put(ColdReport.ETCD, in -> EtcdCluster.start(in, tls));
        }
        ColdBench.Plan plan = quick ? ColdBench.Plan.QUICK : ColdBench.Plan.FULL;
        String table = new ColdBench(systems, plan, folder, BenchCommand::say)
                .run(rounds.orElse(plan.rounds()))
                .table();
        Files.writeString(folder.resolve("cold.txt"), table);
        System.out.println();
        System.out.print(table);
        return 0;
    }

    private int holdOn(Duration time, Path folder) throws InterruptedException {
        try (UsherSite site = UsherSite.start(cluster(), folder.resolve("usher"), jvmOptions())) {
            SteadyLoad.Result result = new SteadyLoad(site, BenchCommand::say).run(time);
            System.out.print(result.text());
            return result.isWithoutFault() ? 0 : 1;
        }
    }

    private static BenchReport kept(BenchReport report, Path folder) throws IOException {
        Files.writeString(folder.resolve("bench.txt"), report.table());
        Files.writeString(folder.resolve("bench.json"), report.json());
        return report;
    }

    private BenchReport measure(BenchPlan plan, Path folder) throws IOException, InterruptedException {
        Optional<UsherSite> other = beside.map(this::installation)
                .map(home -> UsherSite.start(cluster().from(home), folder.resolve("beside"), jvmOptions()));
        Optional<Function<Path, EtcdCluster>> etcd =
                withoutEtcd ? Optional.empty() : Optional.of(in -> EtcdCluster.start(in, tls));
        try (Peers peers = Peers.start(folder, etcd, !withoutPostgres, other, BenchCommand::say);
                UsherSite site = UsherSite.start(cluster(), folder.resolve("usher"), jvmOptions())) {
            List<BenchRow> rows = BenchRow.all(site, peers);
            double compiling = new WarmUp(rows, BenchCommand::say).run(plan.warmUp());
            BenchReport.Machine machine = BenchReport.Machine.thisOne(peers.versions(), compiling);
            List<BenchSample> samples = new LoadBench(rows, plan, BenchCommand::say).run();
            // If the site does not recover from a kill, the figures measured before must not be lost.
            kept(new BenchReport(machine, samples, List.of()), folder);
            List<Pause> pauses = new FailoverBench(site).run(kills, BenchCommand::say);
            return kept(new BenchReport(machine, samples, pauses), folder);
        }
    }

    private static void say(String text) {
        System.out.println(text);
    }
}
