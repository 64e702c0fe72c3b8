package io.usher.it.report;

import io.usher.core.Broker;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.FoundSite;
import io.usher.core.command.Refusal;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.replication.LogObserver;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Measures in this process what the access record adds to an assignment, on the threads that apply and write. */
final class WritingCost {
    private static final int ASSIGNMENTS = 20_000;
    private static final int IN_AN_ENTRY = 100;
    private static final int WARM_UP_ROUNDS = 8;
    private static final int ROUNDS = 7;
    private static final int HOSTS = 100;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Broker core = Broker.empty();
    private long revision;

    private WritingCost() {
        PoolId pool = new PoolId("office");
        List<Command> setUp = new ArrayList<>(List.of(
                new FoundSite(new SiteId("bench"), "", SiteSettings.DEFAULTS),
                new CreatePool(pool, "", PoolSettings.DEFAULTS.withMethod(BalancingMethod.LEAST_SESSIONS)),
                new CreateResource(
                        new ResourceId("desktop"),
                        ResourceKind.DESKTOP,
                        new ResourceSettings("", ResourceState.ENABLED, "", List.of(pool), ""))));
        for (int i = 0; i < HOSTS; i++) {
            setUp.add(new RegisterHost(new HostId("host-" + i), pool, "agent", "host:3389", HostSettings.DEFAULTS));
        }
        apply(setUp, LogObserver.NONE);
    }

    /** Returns a sentence with the medians. */
    static String measure(Path folder) {
        List<Long> applying = new ArrayList<>();
        List<Long> writing = new ArrayList<>();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            long without = new WritingCost().storm(LogObserver.NONE);
            try (AccessRecord record = new AccessRecord(folder.resolve("storm" + round), () -> Long.MAX_VALUE)) {
                long with = new WritingCost().storm(record);
                record.beforeSnapshot();
                if (round >= 0) {
                    applying.add(with - without);
                    writing.add(timeOfLatestWriter());
                }
            }
        }
        return String.format(
                Locale.ROOT,
                "CPU time that the record adds to an assignment: %.1f microseconds to apply, %.1f to write",
                medianMicros(applying),
                medianMicros(writing));
    }

    private static long timeOfLatestWriter() {
        return THREADS.getThreadCpuTime(Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("access-record"))
                .mapToLong(Thread::threadId)
                .max()
                .orElseThrow());
    }

    private static double medianMicros(List<Long> nanos) {
        return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1_000.0 / ASSIGNMENTS;
    }

    private long storm(LogObserver observer) {
        long begin = THREADS.getCurrentThreadCpuTime();
        for (int first = 0; first < ASSIGNMENTS; first += IN_AN_ENTRY) {
            apply(
                    IntStream.range(first, first + IN_AN_ENTRY)
                            .mapToObj(WritingCost::assignment)
                            .toList(),
                    observer);
        }
        return THREADS.getCurrentThreadCpuTime() - begin;
    }

    private static Command assignment(int user) {
        return new AssignSession(
                new UserName(SampleYear.user(user)), new ResourceId("desktop"), new ClientInfo("", "10.1.0.7"));
    }

    private void apply(List<Command> entry, LogObserver observer) {
        revision++;
        for (int i = 0; i < entry.size(); i++) {
            CommandContext context =
                    new CommandContext(new LogPosition(revision, i), new LogTime(revision), Optional.empty());
            if (core.apply(context, entry.get(i), observer).reply() instanceof Refusal refusal) {
                throw new IllegalStateException("expected no refusal, found " + refusal);
            }
        }
        observer.applied(core.view());
    }
}
