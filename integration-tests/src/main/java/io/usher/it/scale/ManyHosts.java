package io.usher.it.scale;

import io.usher.it.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** What hosts cost that only ping, with their load, and send their inventories. */
final class ManyHosts {

    private ManyHosts() {}

    static void measure(ScaleRun run) throws IOException, InterruptedException {
        ScaleSite site = run.site();
        run.print("each host reports its load every 5 s");
        run.print(" hosts  registered in, s  brokers, %% of a core  log, KB/s  pings  their p99, ms");
        for (int hosts : List.of(run.size() / 10, run.size())) {
            long begin = System.nanoTime();
            site.hosts().growTo(hosts, site.cluster().endpoints());
            double seconds = (System.nanoTime() - begin) / 1e9;
            site.hosts().beginRoutine();
            // Warms up the JIT, and allows for the first ping of each host.
            Thread.sleep(run.period().toMillis());
            run.print("%6d %17.1f %s", hosts, seconds, cost(run));
        }
    }

    private static String cost(ScaleRun run) throws IOException, InterruptedException {
        ScaleSite site = run.site();
        ServerProcess primary = site.cluster().awaitPrimary();
        BrokerFigures.LogSize log = BrokerFigures.logSize(primary);
        site.hosts().pingWaits();
        Duration before = site.processorTime();
        long begin = System.nanoTime();
        Thread.sleep(run.period().toMillis());
        Duration used = site.processorTime().minus(before);
        double seconds = (System.nanoTime() - begin) / 1e9;
        Histogram waits = site.hosts().pingWaits();
        return String.format(
                Locale.ROOT,
                "%21.1f %10.0f %6d %14.0f",
                used.toMillis() / seconds / 10,
                BrokerFigures.logSize(primary).since(log) / seconds / 1e3,
                waits.getTotalCount(),
                waits.getValueAtPercentile(99) / 1e6);
    }
}
