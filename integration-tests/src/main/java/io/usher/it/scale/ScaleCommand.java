package io.usher.it.scale;

import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures a large site on this machine and prints a table. */
@Command(
        name = "bench --scale",
        mixinStandardHelpOptions = true,
        description = "Measures a large site of three brokers on this machine, at 10 percent and at full size.",
        exitCodeList = {"0:measured", "1:a call failed or an invariant broke", "2:wrong usage"})
public final class ScaleCommand implements Callable<Integer> {

    /** What can be measured, each with its default size, the seconds of its period, and its rounds. */
    private enum Subject {
        HOSTS(ManyHosts::measure, 10_000, 15, 1),
        SESSIONS(ManySessions::measure, 1_000_000, 8, 15),
        STORM(LogonStorm::measure, 10_000, 0, 12),
        WATCHERS(ManyWatchers::measure, 1_000, 3, 4);

        @SuppressWarnings("ImmutableEnumChecker") // A reference to a static method has no state.
        private final ScaleRun.Scenario scenario;

        private final int size;
        private final int seconds;
        private final int rounds;

        Subject(ScaleRun.Scenario scenario, int size, int seconds, int rounds) {
            this.scenario = scenario;
            this.size = size;
            this.seconds = seconds;
            this.rounds = rounds;
        }
    }

    private static final int MIN_SIZE = 50;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", description = "hosts, sessions, storm or watchers.")
    private Subject subject = Subject.HOSTS;

    @Parameters(index = "1", arity = "0..1", description = "Size to measure. The default depends on the kind.")
    private Optional<Integer> size = Optional.empty();

    @Option(names = "--rounds", description = "Repetitions of storms, watchers and the final memory measurement.")
    private Optional<Integer> rounds = Optional.empty();

    @Option(names = "--jvm", paramLabel = "OPTION", description = "JVM option for the brokers, such as --jvm=-Xmx2g.")
    private List<String> jvmOptions = List.of();

    @Option(names = "--out", required = true, description = "Folder for the brokers' data and output.")
    private Path out = Path.of("");

    /** Runs the command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ScaleCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        int many = size.orElse(subject.size);
        int often = rounds.orElse(subject.rounds);
        if (many < MIN_SIZE || often < 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "expected a size of " + MIN_SIZE + " or more and at least 1 round, found " + many + " and "
                            + often);
        }
        ClusterBuilder brokers =
                TestCluster.aCluster().asInProduction().withJvmOptions(jvmOptions.toArray(String[]::new));
        try (ScaleSite site =
                ScaleSite.start(brokers, Files.createDirectories(out).toAbsolutePath())) {
            subject.scenario.measure(
                    new ScaleRun(site, many, Duration.ofSeconds(subject.seconds), often, System.out::println));
            site.hosts().requireNoError();
            int repeated = site.hosts().repetitions();
            System.out.println("messages of hosts that had to be repeated: " + repeated);
            return repeated == 0 ? 0 : 1;
        }
    }
}
