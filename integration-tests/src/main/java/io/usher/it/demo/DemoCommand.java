package io.usher.it.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the demo and prints its result. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Three brokers assign sessions while their primary is killed.",
        exitCodeList = {"0:all checks passed", "1:a check failed, or an error occurred", "2:wrong usage"})
public final class DemoCommand implements Callable<Integer> {

    /** Minimum number of batches of concurrent users. */
    private static final int MIN_TURNS = 10;
    /** Default limit of a pool. */
    private static final int SEATS = 250;

    @Option(names = "--users", defaultValue = "3000", description = "Number of users. Default: ${DEFAULT-VALUE}.")
    private int users = 3000;

    @Option(names = "--at-a-time", defaultValue = "32", description = "Concurrent logons. Default: ${DEFAULT-VALUE}.")
    private int atATime = 32;

    @Option(names = "--hosts", defaultValue = "20", description = "Simulated hosts. Default: ${DEFAULT-VALUE}.")
    private int hosts = 20;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Sets a configuration key on every broker, for example on a very slow machine.")
    private Map<String, String> settings = new TreeMap<>();

    @Option(names = "--folder", required = true, description = "Where brokers and agents keep their data and logs.")
    private Path folder = Path.of("");

    /** Runs the command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        CommandLine line = new CommandLine(new DemoCommand());
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            command.getErr().println("error: " + failure.getMessage());
            return 1;
        });
        System.exit(line.execute(arguments));
    }

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** With fewer seats the demo would report users without a seat as a failed check. */
    private void checkSize() {
        if (users < MIN_TURNS * atATime || atATime < 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--users must be at least " + MIN_TURNS + " times --at-a-time, so that logons continue after the"
                            + " primary is killed; found " + users + " and " + atATime);
        }
        if (users > SEATS * (long) hosts) {
            throw new ParameterException(
                    spec.commandLine(),
                    "a host has " + SEATS + " seats: --users must be at most " + SEATS * (long) hosts + " for --hosts="
                            + hosts + ", found " + users);
        }
    }

    @Override
    public Integer call() throws IOException {
        checkSize();
        long start = System.nanoTime();
        Path own = Files.createDirectories(folder).toAbsolutePath();
        DemoReport report;
        try (Demo demo = new Demo(own, new Demo.Size(users, atATime, hosts, settings), text -> say(start, text))) {
            report = demo.run();
        }
        System.out.println();
        System.out.print(report.text());
        boolean kept = report.broken().isEmpty();
        System.out.println(kept ? "All checks passed." : "A check FAILED. Logs are in " + own + ".");
        return kept ? 0 : 1;
    }

    private static void say(long start, String text) {
        double seconds = Duration.ofNanos(System.nanoTime() - start).toMillis() / 1000.0;
        System.out.printf(Locale.ROOT, "%5.1f s  %s%n", seconds, text);
    }
}
