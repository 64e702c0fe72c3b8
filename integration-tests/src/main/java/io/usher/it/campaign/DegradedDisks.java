package io.usher.it.campaign;

import com.google.common.base.Stopwatch;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.history.Violation;
import io.usher.it.traffic.Watcher;
import io.usher.proto.v1.BrokerStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Disks that report no error and do not work either. Each method returns what ends its fault. */
record DegradedDisks(LoadedSite site) {
    private static final String SILENT_WATCH = "a watch fell silent";

    private static final Duration SLOW_WRITE = Duration.ofSeconds(1);

    /** Several times what a broker needs to notice that it has stalled. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(40);

    /** Lasts until the broker reports its disk, and another one leads. */
    Runnable slowDown(ServerProcess victim) {
        TestCluster cluster = site.cluster();
        site.await(victim + " to report its slow disk as a secondary", () -> {
            cluster.freezeDiskOf(victim);
            LoadedSite.hold(SLOW_WRITE);
            Optional<BrokerStatus> status =
                    Optional.ofNullable(cluster.statuses().get(victim.id()));
            cluster.thawDiskOf(victim);
            return status.filter(found -> found.getRole() == BrokerStatus.Role.ROLE_SECONDARY && reportsDisk(found))
                    .isPresent();
        });
        return () -> {};
    }

    private static boolean reportsDisk(BrokerStatus status) {
        return status.getConditionsList().stream()
                .anyMatch(found -> found.getType().matches("disk-(slow|hanging)"));
    }

    /** Lasts until a watch at that secondary has gone on at another broker. */
    Runnable hang(ServerProcess victim, Consumer<Violation> violations) {
        TestCluster cluster = site.cluster();
        List<String> order = Stream.concat(Stream.of(victim), site.others(victim).stream())
                .map(ServerProcess::id)
                .toList();
        long start = site.reached();
        try (Watcher watcher = new Watcher("watcher-at-" + victim.id(), cluster.client(), order, start)) {
            site.await("an event of the watch", () -> watcher.seen() > start);
            cluster.freezeDiskOf(victim);
            site.awaitWork();
            long missed = site.reached();
            Stopwatch silence = Stopwatch.createStarted();
            site.await(
                    "the watch",
                    () -> watcher.seen() > missed || silence.elapsed().compareTo(LONGEST_SILENCE) > 0);
            if (watcher.seen() <= missed) {
                violations.accept(new Violation(SILENT_WATCH, "at " + victim + ", after revision " + watcher.seen()));
            }
        }
        return () -> cluster.thawDiskOf(victim);
    }
}
