package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secondary that is down costs an idle primary next to nothing. */
class AbsentSecondaryTest {

    private static final Duration WATCHED = Duration.ofSeconds(2);

    @TempDir
    private Path folder;

    @Test
    void thePrimaryRestsBetweenHeartbeatsToASecondaryThatIsDown() {
        try (TestSite site = new TestSite(folder, TestSite.RARE_SNAPSHOTS, 3)) {
            site.ids().forEach(id -> site.start(id, true));
            BrokerId secondary = site.awaitSecondary();
            List<Thread> senders = await().until(() -> sendersTo(secondary), found -> !found.isEmpty());
            // The secondary has the whole log then: entries that it misses would keep the sender waiting for retries.
            join(site.broker(secondary).read(Freshness.LINEARIZABLE, Deadline.after(LIMIT), BrokerView::now));

            site.stop(secondary);
            Duration before = processorTime(senders);

            await().during(WATCHED)
                    .atMost(WATCHED.multipliedBy(3))
                    .untilAsserted(() ->
                            assertThat(processorTime(senders).minus(before)).isLessThan(WATCHED.dividedBy(10)));
        }
    }

    private static List<Thread> sendersTo(BrokerId secondary) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("->" + secondary + "-Appender"))
                .toList();
    }

    private static Duration processorTime(List<Thread> threads) {
        return Duration.ofNanos(threads.stream()
                .mapToLong(thread ->
                        Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId())))
                .sum());
    }
}
