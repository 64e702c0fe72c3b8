package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.ratisfixes.VariableTimeouts;
import io.usher.node.replication.timeouts.ElectionTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ratis with election timeouts that have grown while it runs. */
class GrownTimeoutsTest {

    /** Ratis would have acted on the configured timeouts within this time. */
    private static final Duration TWO_TIMEOUTS = ElectionSettings.DEFAULTS.max().multipliedBy(2);

    @TempDir
    private Path folder;

    @Test
    void aPrimaryKeepsSendingHeartbeatsAndWaitsLongerForAnswers() {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            BrokerId id = site.awaitPrimary();
            site.prepare(id, 0);
            RaftServer.Division primary = site.broker(id).division().orElseThrow();
            assertThat(primary.properties()).isInstanceOf(VariableTimeouts.class);
            long term = primary.getInfo().getCurrentTerm();

            VariableTimeouts.install(primary, afterManyFailedElections());
            await("the secondaries, whose timeouts have not grown, keep their primary")
                    .during(TWO_TIMEOUTS)
                    .until(() -> leadsIn(primary, term));

            site.ids().stream().filter(other -> !other.equals(id)).forEach(site::stop);
            await("the primary waits for its silent secondaries")
                    .during(TWO_TIMEOUTS)
                    .until(() -> leadsIn(primary, term));
        }
    }

    private static boolean leadsIn(RaftServer.Division broker, long term) {
        return broker.getInfo().isLeader() && broker.getInfo().getCurrentTerm() == term;
    }

    private static ElectionTimeouts afterManyFailedElections() {
        ElectionTimeouts timeouts = new ElectionTimeouts(ElectionSettings.DEFAULTS, () -> 0);
        for (long term = 1; term <= 10; term++) {
            timeouts.tick(term, false);
        }
        return timeouts;
    }
}
