package io.usher.it.tunnel;

import com.google.common.collect.Lists;
import io.usher.it.bench.ProcessorTime;
import io.usher.it.bench.Spread;
import io.usher.it.tunnel.Contenders.Contender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Downloads through a real gateway's tunnels and through HAProxy, in alternating rounds. */
@Command(
        name = "bench --tunnel",
        mixinStandardHelpOptions = true,
        description = "Measures throughput and CPU time per GB of RD Gateway tunnels, beside HAProxy in TCP mode.",
        exitCodeList = {"0:measured", "1:a process or connection failed", "2:wrong usage"})
public final class TunnelBenchCommand implements Callable<Integer> {
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 5;
    private static final Duration LEAD_IN = Duration.ofMillis(200);
    private static final Duration SAMPLE = Duration.ofMillis(1_500);
    private static final String ROW = "%-25s%-22s%-20s%-20s%-20s%s%n";

    @Option(names = "--out", required = true, description = "Empty folder for configurations and logs.")
    private Path out = Path.of("");

    private record Sample(double megabytesPerSecond, double cpuSecondsPerGigabyte, String encryption) {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new TunnelBenchCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, GeneralSecurityException {
        try (Contenders processes = new Contenders(Files.createDirectories(out).toAbsolutePath())) {
            List<Contender> contenders = processes.start();
            List<Map<Contender, Sample>> rounds = new ArrayList<>();
            for (int number = 0; number < WARM_UP_ROUNDS + ROUNDS; number++) {
                Map<Contender, Sample> round = new HashMap<>();
                for (Contender contender : number % 2 == 0 ? contenders : Lists.reverse(contenders)) {
                    round.put(contender, measure(contender));
                }
                rounds.add(round);
            }
            print(contenders, rounds.subList(WARM_UP_ROUNDS, rounds.size()));
        }
        return 0;
    }

    private static Sample measure(Contender contender) throws IOException, InterruptedException {
        List<Long> process = List.of(contender.process().pid());
        try (Download download = contender.connector().open()) {
            download.readFor(LEAD_IN);
            Duration cpuBefore = ProcessorTime.of(process);
            long begin = System.nanoTime();
            double bytes = (double) download.readFor(SAMPLE);
            long nanos = System.nanoTime() - begin;
            long cpuNanos = ProcessorTime.of(process).minus(cpuBefore).toNanos();
            return new Sample(bytes * 1e3 / nanos, cpuNanos / bytes, download.encryption());
        }
    }

    private static void print(List<Contender> contenders, List<Map<Contender, Sample>> rounds) {
        Contender base = contenders.get(0);
        System.out.printf(
                "Medians and ranges of %d rounds; ratios to \"%s\" in the same round.%n", ROUNDS, base.name());
        System.out.printf(ROW, "way", "MB/s", "ratio", "CPU s/GB", "ratio", "encryption");
        for (Contender contender : contenders) {
            List<Sample> own = samples(contender, rounds);
            List<Sample> ofBase = samples(base, rounds);
            System.out.printf(
                    ROW,
                    contender.name(),
                    Spread.of(Lists.transform(own, Sample::megabytesPerSecond)).text(0),
                    ratio(own, ofBase, Sample::megabytesPerSecond),
                    Spread.of(Lists.transform(own, Sample::cpuSecondsPerGigabyte))
                            .text(2),
                    ratio(own, ofBase, Sample::cpuSecondsPerGigabyte),
                    own.get(0).encryption());
        }
    }

    private static List<Sample> samples(Contender contender, List<Map<Contender, Sample>> rounds) {
        return rounds.stream()
                .map(round -> Objects.requireNonNull(round.get(contender)))
                .toList();
    }

    private static String ratio(List<Sample> upper, List<Sample> lower, ToDoubleFunction<Sample> figure) {
        return Spread.of(IntStream.range(0, upper.size())
                        .mapToObj(i -> figure.applyAsDouble(upper.get(i)) / figure.applyAsDouble(lower.get(i)))
                        .toList())
                .text(2);
    }
}
