package io.usher.it.bench;

import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Measures what three brokers without hosts and clients cost their machine, minute by minute from their start. */
final class IdleBench {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private IdleBench() {}

    static void run(Path folder, int minutes, Consumer<String> out) throws InterruptedException {
        try (TestCluster site = TestCluster.aCluster().asInProduction().startIn(folder)) {
            site.awaitEveryBroker();
            List<Long> pids = site.brokers().stream()
                    .map(ServerProcess::pid)
                    .map(pid -> pid.orElseThrow(() -> new IllegalStateException("a broker has ended; see " + folder)))
                    .toList();
            out.accept("three idle brokers together");
            out.accept("minute  RSS, MiB  PSS, MiB  anonymous, MiB  % of a core  of it compilers");
            for (int minute = 1; minute <= minutes; minute++) {
                out.accept(measure(minute, pids));
            }
        }
    }

    private static String measure(int minute, List<Long> pids) throws InterruptedException {
        long begin = System.nanoTime();
        Duration all = ProcessorTime.of(pids);
        Duration compilers = ProcessorTime.ofCompilers(pids);
        Thread.sleep(MINUTE.toMillis());
        double percent = (System.nanoTime() - begin) / 100.0;
        Footprint memory = Footprint.of(pids);
        return String.format(
                Locale.ROOT,
                "%6d %9d %9d %15d %12.1f %16.1f",
                minute,
                memory.resident(),
                memory.proportional(),
                memory.anonymous(),
                ProcessorTime.of(pids).minus(all).toNanos() / percent,
                ProcessorTime.ofCompilers(pids).minus(compilers).toNanos() / percent);
    }
}
