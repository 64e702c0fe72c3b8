package io.usher.it.scale;

import io.usher.it.bench.Spread;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.Waiting;
import io.usher.it.traffic.Farm;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.SaveBackupRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Fills a site with sessions and empties it again. Hosts report most of them, which the brokers adopt: a million
 * assignments and arrivals would take many minutes.
 */
final class ManySessions {

    private static final int SESSIONS_PER_HOST = 100;

    /** A rate is the median over this many batches of logons. Each brings one more session for each host. */
    private static final int BATCHES = 5;

    private static final int STEADY_RATE = 200;
    private static final String ROW = "%-58s %9.0f";

    private final ScaleRun run;
    private final ScaleSite site;
    private final ServerProcess primary;

    /** The secondary that is stopped for collections and restarted; it serves no hosts. */
    private final ServerProcess spare;

    private ManySessions(ScaleRun run) {
        this.run = run;
        this.site = run.site();
        this.primary = site.cluster().awaitPrimary();
        this.spare = site.cluster().secondaries().get(0);
    }

    static void measure(ScaleRun run) throws IOException, InterruptedException {
        ManySessions sessions = new ManySessions(run);
        sessions.fill();
        sessions.snapshot();
        sessions.restart();
        sessions.repeatInventories();
        sessions.empty();
    }

    private void fill() throws IOException, InterruptedException {
        site.hosts()
                .growTo(
                        Math.max(1, run.size() / SESSIONS_PER_HOST),
                        site.cluster().brokers().stream()
                                .filter(broker -> !broker.equals(spare))
                                .map(ServerProcess::endpoint)
                                .toList());
        run.print("%d hosts", site.hosts().count());
        site.hosts().all(host -> host.addUnassigned(SESSIONS_PER_HOST / 10));
        run.print(ROW, "a tenth: live heap, MiB", (double) BrokerFigures.heapMebibytes(spare));
        site.hosts().all(host -> host.addUnassigned(SESSIONS_PER_HOST - SESSIONS_PER_HOST / 10 - 2 * BATCHES));
        // Warms up the JIT, and allows for the keys of the hosts.
        logOn();
        printRate("full", logOn());
        site.hosts().all(LightHost::sendInventory);
        site.requireSessions(site.hosts().count() * SESSIONS_PER_HOST);
        run.print(ROW, "full: primary resident, MiB", (double) BrokerFigures.residentMebibytes(primary));
    }

    /** Returns the assignments a second of each batch. Its users arrive after it. */
    private List<Double> logOn() throws InterruptedException {
        List<Double> rates = new ArrayList<>();
        for (int i = 0; i < BATCHES; i++) {
            NewUsers.Batch batch = site.logons().atFullSpeed(site.hosts().count());
            rates.add(batch.perSecond());
            site.hosts().admit(batch.users());
        }
        return rates;
    }

    private void printRate(String state, List<Double> rates) {
        Spread spread = Spread.of(rates);
        run.print(
                "%-58s %9.0f  (%.0f-%.0f)",
                state + ": assignments a second", spread.median(), spread.least(), spread.most());
    }

    /** As agents do twice a minute. */
    private void repeatInventories() throws IOException, InterruptedException {
        site.hosts().all(LightHost::sendInventory);
        BrokerFigures.LogSize log = BrokerFigures.logSize(primary);
        Duration before = site.processorTime();
        site.hosts().all(LightHost::sendInventory);
        double used = site.processorTime().minus(before).toMillis();
        double written = BrokerFigures.logSize(primary).since(log);
        run.print(ROW, "full: all inventories once more: brokers, ms", used);
        run.print(ROW, "full: all inventories once more: log, KB", written / 1e3);
    }

    /** No call asks for a snapshot. A backup is one, copied and encoded in the same way but without pauses. */
    private void snapshot() throws IOException, InterruptedException {
        LongSummaryStatistics copies = BrokerFigures.snapshotCopies(primary);
        if (copies.getCount() > 0) {
            run.print(ROW, "longest copy of the state in " + copies.getCount() + " snapshots, ms", (double)
                    copies.getMax());
        }
        NewUsers.Batch without =
                site.logons().steadily(STEADY_RATE, run.period().dividedBy(2));
        site.hosts().admit(without.users());
        AtomicLong bytes = new AtomicLong();
        CompletableFuture<Void> backup = CompletableFuture.runAsync(
                () -> BackupServiceGrpc.newBlockingStub(site.client().channel(primary.id()))
                        .saveBackup(SaveBackupRequest.getDefaultInstance())
                        .forEachRemaining(part -> bytes.addAndGet(part.getSerializedSize())));
        double longest = 0;
        do {
            NewUsers.Batch beside =
                    site.logons().steadily(STEADY_RATE, run.period().dividedBy(2));
            longest = Math.max(longest, beside.millis(100));
            site.hosts().admit(beside.users());
        } while (!backup.isDone());
        backup.join();
        run.print(ROW, "full: longest wait of a logon, ms", without.millis(100));
        run.print(ROW, "full: the same beside a backup of " + (bytes.get() >> 20) + " MiB, ms", longest);
    }

    private void restart() throws IOException {
        run.print(ROW, "full: live heap, MiB", (double) BrokerFigures.heapMebibytes(spare));
        int sessions = site.pool().getPool().getSessionCount();
        spare.kill();
        long begin = System.nanoTime();
        spare.start();
        GetPoolRequest request =
                GetPoolRequest.newBuilder().setName("pools/" + Farm.POOL).build();
        int found = Waiting.forValue(
                        "a read from the restarted broker",
                        ScaleSite.LIMIT,
                        () -> site.client()
                                .ask(spare.id(), PoolServiceGrpc.getGetPoolMethod(), request, Duration.ofSeconds(1)))
                .getPool()
                .getSessionCount();
        run.print("%-58s %9.1f", "full: a killed secondary serves again after, s", (System.nanoTime() - begin) / 1e9);
        if (found != sessions) {
            throw new IllegalStateException("expected " + sessions + " sessions after the restart, found " + found);
        }
    }

    /** The small site is measured last: at first the JIT would compete for the CPU. */
    private void empty() throws IOException, InterruptedException {
        site.logOffEverybody();
        run.print(ROW, "all ended: live heap, MiB", (double) BrokerFigures.heapMebibytes(spare));
        printRate("up to a twentieth", logOn());
        site.logOffEverybody();
        for (int periods = 1; periods <= run.rounds(); periods++) {
            Thread.sleep(run.period().toMillis());
            String since = "all ended for " + run.period().multipliedBy(periods).toSeconds() + " s";
            run.print(ROW, since + ": primary resident, MiB", (double) BrokerFigures.residentMebibytes(primary));
        }
    }
}
