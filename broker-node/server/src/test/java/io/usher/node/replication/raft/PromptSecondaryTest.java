package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicationSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secondary learns that the last change is committed without waiting for a heartbeat. */
class PromptSecondaryTest {

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    @TempDir
    private Path folder;

    @Test
    void aSecondaryAnswersAReadAfterTheLastChangeLongBeforeTheNextHeartbeat() {
        try (TestSite site = new TestSite(folder, TestSite.RARE_SNAPSHOTS, 3)) {
            site.ids().forEach(id -> site.start(id, withRareHeartbeats(site.settings(id, true))));
            BrokerId primary = site.awaitPrimary();
            BrokerId secondary = site.ids().get((site.ids().indexOf(primary) + 1) % 3);
            site.prepare(primary, 1);

            List<Duration> reads = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                join(site.assign(primary, "user" + i, "request" + i));
                long begin = System.nanoTime();
                join(site.broker(secondary).read(Freshness.LINEARIZABLE, Deadline.after(LIMIT), BrokerView::now));
                reads.add(Duration.ofNanos(System.nanoTime() - begin));
            }

            assertThat(reads.stream().sorted().toList().get(2)).isLessThan(HEARTBEAT.dividedBy(2));
        }
    }

    private static ReplicationSettings withRareHeartbeats(ReplicationSettings base) {
        ElectionSettings election = new ElectionSettings(HEARTBEAT.multipliedBy(2), HEARTBEAT.multipliedBy(3));
        return new ReplicationSettings(base.group(), base.storage(), election, base.batching(), base.snapshots());
    }
}
