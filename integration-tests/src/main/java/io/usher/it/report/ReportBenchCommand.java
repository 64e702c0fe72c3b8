package io.usher.it.report;

import io.usher.it.bench.Footprint;
import io.usher.it.bench.ProcessorTime;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.node.replication.storage.StorageDirectory;
import io.usher.proto.v1.AccessFilter;
import io.usher.proto.v1.AccessTotal;
import io.usher.proto.v1.ListAccessEventsRequest;
import io.usher.proto.v1.ListAccessEventsResponse;
import io.usher.proto.v1.ListAccessTotalsRequest;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import io.usher.proto.v1.ReportServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Asks a real broker with a small heap for reports over a year. */
@Command(
        name = "bench --report",
        mixinStandardHelpOptions = true,
        description = "Measures reports over a year of 1,000 users, and what writing the access record costs.",
        exitCodeList = {"0:measured", "1:a call failed or an answer was wrong", "2:wrong usage"})
public final class ReportBenchCommand implements Callable<Integer> {
    private static final String HEAP = "-Xmx128m";
    private static final int ROUNDS = 3;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Option(names = "--out", required = true, description = "Folder for the broker's data; needs 500 MB.")
    private Path out = Path.of("");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ReportBenchCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createDirectories(out).toAbsolutePath();
        try (TestCluster cluster = TestCluster.aCluster()
                .withBrokers(1)
                .asInProduction()
                .withJvmOptions(HEAP)
                .startIn(folder)) {
            ServerProcess broker = cluster.awaitPrimary();
            broker.stop();
            long bytes = SampleYear.write(broker.storage().resolve(StorageDirectory.ACCESS_RECORD));
            System.out.printf(
                    Locale.ROOT,
                    "%,d events in %d MB; one broker with %s%n",
                    SampleYear.EVENTS,
                    bytes / 1_000_000,
                    HEAP);
            broker.start();
            cluster.awaitPrimary();
            try (UsherClient client = cluster.client()) {
                measureAll(
                        ReportServiceGrpc.newBlockingStub(client.channel(broker.id())),
                        broker.pid().orElseThrow());
            }
        }
        System.out.println(WritingCost.measure(folder));
        return 0;
    }

    private static void measureAll(ReportServiceGrpc.ReportServiceBlockingStub stub, long pid) {
        Supplier<ReportServiceGrpc.ReportServiceBlockingStub> reports =
                () -> stub.withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS);
        System.out.printf(
                "%-24s%8s   %-22s%s%n", "report", "rows", "seconds in each round", "CPU seconds of the broker");
        for (Grouping grouping : List.of(Grouping.GROUPING_USER, Grouping.GROUPING_RESOURCE, Grouping.GROUPING_DAY)) {
            String name =
                    "totals by " + grouping.name().replace("GROUPING_", "").toLowerCase(Locale.ROOT);
            measure(name, pid, () -> totals(reports.get(), grouping));
        }
        measure("events of one user", pid, () -> eventsOfOneUser(reports.get()));
        ListAccessEventsRequest latest =
                ListAccessEventsRequest.newBuilder().setNewestFirst(true).build();
        measure(
                "the latest events",
                pid,
                () -> reports.get().listAccessEvents(latest).getEventsCount());
        System.out.println(
                "resident memory of the broker: " + Footprint.of(List.of(pid)).resident() + " MiB");
    }

    private static int totals(ReportServiceGrpc.ReportServiceBlockingStub reports, Grouping grouping) {
        List<AccessTotal> totals = reports.listAccessTotals(ListAccessTotalsRequest.newBuilder()
                        .setGrouping(grouping)
                        .build())
                .getTotalsList();
        require(
                "launches",
                2L * SampleYear.USERS * SampleYear.DAYS,
                totals.stream().mapToLong(AccessTotal::getLaunches).sum());
        return totals.size();
    }

    private static int eventsOfOneUser(ReportServiceGrpc.ReportServiceBlockingStub reports) {
        ListAccessEventsRequest.Builder request = ListAccessEventsRequest.newBuilder()
                .setFilter(AccessFilter.newBuilder().setUser(SampleYear.user(500)))
                .setPageSize(1_000);
        int events = 0;
        ListAccessEventsResponse page;
        do {
            page = reports.listAccessEvents(request.build());
            events += page.getEventsCount();
            request.setAfterPosition(page.getNextPosition());
        } while (page.getHasMore());
        require("events", SampleYear.EVENTS / SampleYear.USERS, events);
        return events;
    }

    private static void require(String what, long expected, long found) {
        if (found != expected) {
            throw new IllegalStateException("expected " + expected + " " + what + ", found " + found);
        }
    }

    private static void measure(String name, long pid, IntSupplier report) {
        StringBuilder elapsed = new StringBuilder();
        StringBuilder cpu = new StringBuilder();
        int rows = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Duration cpuBefore = ProcessorTime.of(List.of(pid));
            long begin = System.nanoTime();
            rows = report.getAsInt();
            elapsed.append(seconds(Duration.ofNanos(System.nanoTime() - begin)));
            cpu.append(seconds(ProcessorTime.of(List.of(pid)).minus(cpuBefore)));
        }
        System.out.printf(Locale.ROOT, "%-24s%8d   %-22s%s%n", name, rows, elapsed, cpu);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%-7.2f", time.toMillis() / 1_000.0);
    }
}
