package io.usher.it.scale;

import io.usher.it.client.Endpoint;
import io.usher.it.cluster.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Assignments without watchers, and beside many that watch all sessions and have to get every event. */
final class ManyWatchers {

    private static final int HOSTS = 16;

    /** A little more than 10,000 logons in a minute. */
    private static final int STEADY_RATE = 200;

    /** Assignments at full speed for each second of the period. */
    private static final int BURST_RATE = 1_000;

    private ManyWatchers() {}

    static void measure(ScaleRun run) throws InterruptedException {
        ScaleSite site = run.site();
        site.hosts().growTo(HOSTS, site.cluster().endpoints());
        site.hosts().beginRoutine();
        // For the compilers.
        site.logons().atFullSpeed(10 * burst(run));
        run.print("                 at %d a second:                         a burst of %d:", STEADY_RATE, burst(run));
        run.print("round  watchers  p50, ms  p99, ms  brokers, %% of a core   a second  all sent, s  brokers, s");
        for (int round = 1; round <= run.rounds(); round++) {
            for (int count : List.of(0, run.size() / 10, run.size())) {
                long revision = site.pool().getHeader().getRevision();
                List<Endpoint> brokers = site.cluster().endpoints();
                List<CountingWatcher> watchers = IntStream.range(0, count)
                        .mapToObj(number -> new CountingWatcher(brokers.get(number % brokers.size()), revision))
                        .toList();
                try {
                    measure(run, round, watchers);
                } finally {
                    watchers.forEach(CountingWatcher::close);
                }
            }
        }
    }

    private static void measure(ScaleRun run, int round, List<CountingWatcher> watchers) throws InterruptedException {
        ScaleSite site = run.site();
        await(watchers, 0);
        Duration atFirst = site.processorTime();
        NewUsers.Batch steady = site.logons().steadily(STEADY_RATE, run.period());
        await(watchers, steady.users().size());
        Duration between = site.processorTime();
        long begin = System.nanoTime();
        NewUsers.Batch burst = site.logons().atFullSpeed(burst(run));
        await(watchers, steady.users().size() + burst(run));
        run.print(
                "%5d %9d %8.1f %8.1f %21.0f %10.0f %12.1f %11.1f",
                round,
                watchers.size(),
                steady.millis(50),
                steady.millis(99),
                100.0 * between.minus(atFirst).toNanos() / steady.time().toNanos(),
                burst.perSecond(),
                (System.nanoTime() - begin) / 1e9,
                site.processorTime().minus(between).toMillis() / 1e3);
    }

    private static int burst(ScaleRun run) {
        return (int) (BURST_RATE * run.period().toMillis() / 1_000);
    }

    private static void await(List<CountingWatcher> watchers, long events) {
        Waiting.until(
                events + " events in every watch",
                ScaleSite.LIMIT,
                () -> watchers.stream().allMatch(watcher -> watcher.hasSeen(events)));
    }
}
