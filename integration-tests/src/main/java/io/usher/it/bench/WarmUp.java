package io.usher.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Puts load on the servers before the first round. A fresh JVM is many times slower than one that has compiled its
 * code, and its compilers compete with the load for minutes after the rate seems steady. Brokers run for months, so
 * half of a run goes into this. Sites take turns, since a site that waited for another would give its memory back.
 */
final class WarmUp {

    /** The other systems compile nothing, but their clients in this JVM do. */
    private static final Duration OF_A_PEER = Duration.ofMillis(500);

    private static final Duration STRETCH = Duration.ofSeconds(2);
    /** How long the load pauses for compilers that have fallen behind. */
    private static final Duration BREATH = Duration.ofSeconds(3);

    private static final Duration WHILE = Duration.ofMillis(200);

    private final List<BenchRow> ofSites = new ArrayList<>();
    private final List<BenchRow> ofPeers = new ArrayList<>();
    private final List<Long> jvms =
            new ArrayList<>(List.of(ProcessHandle.current().pid()));
    private final List<Servers> sites;
    private final Consumer<String> progress;

    WarmUp(List<BenchRow> rows, Consumer<String> progress) {
        rows.forEach(row -> (row.servers() instanceof UsherSite ? ofSites : ofPeers).add(row));
        this.sites = ofSites.stream().map(BenchRow::servers).distinct().toList();
        this.progress = progress;
        sites.forEach(site -> jvms.addAll(site.pids()));
    }

    /** Gives each site so much time, and returns the compilers' percentage of the JVMs' time in the last turn. */
    double run(Duration time) throws InterruptedException {
        for (BenchRow row : ofPeers) {
            load(row, OF_A_PEER);
        }
        long end = System.nanoTime() + time.toNanos() * sites.size();
        double percent;
        long turn;
        do {
            long begin = System.nanoTime();
            percent = turn();
            turn = System.nanoTime() - begin;
            progress.accept(String.format(Locale.ROOT, "warming up: compiling takes %.1f %%", percent));
        } while (end - System.nanoTime() > turn / 2);
        return percent;
    }

    private double turn() throws InterruptedException {
        Duration all = ProcessorTime.of(jvms);
        Duration compilers = ProcessorTime.ofCompilers(jvms);
        for (Servers site : sites) {
            List<BenchRow> own =
                    ofSites.stream().filter(row -> row.servers().equals(site)).toList();
            // Assignments have most of the code, and every site gets the same number of seconds of them.
            for (BenchRow row : own) {
                if (row.subject().peak().isEmpty()) {
                    load(row, row.subject().isAssignment() && row.inFlight() > 1 ? STRETCH : STRETCH.dividedBy(2));
                }
            }
            awaitCompilers();
        }
        return 100 * since(compilers, ProcessorTime.ofCompilers(jvms)) / since(all, ProcessorTime.of(jvms));
    }

    private static void load(BenchRow row, Duration time) throws InterruptedException {
        try (Target target = row.connect()) {
            ClosedLoop.run(target, row.inFlight(), new Meter(Duration.ZERO, time));
        }
    }

    /** A compiler that used no time for a while is idle; the kernel counts only in hundredths of a second. */
    private void awaitCompilers() throws InterruptedException {
        long end = System.nanoTime() + BREATH.toNanos();
        Duration before;
        do {
            before = ProcessorTime.ofCompilers(jvms);
            Thread.sleep(WHILE.toMillis());
        } while (since(before, ProcessorTime.ofCompilers(jvms)) > 0 && System.nanoTime() - end < 0);
    }

    private static double since(Duration before, Duration now) {
        return now.minus(before).toNanos();
    }
}
