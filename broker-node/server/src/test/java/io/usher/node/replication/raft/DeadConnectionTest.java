package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Peer;
import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Heartbeats and log entries have a connection each, and one of the two can die alone. */
class DeadConnectionTest {

    private static final int BYTES_PER_SECOND = 100_000_000;

    @TempDir
    private Path folder;

    @Test
    void logEntriesTakeAnotherConnectionWhenOnlyHeartbeatsAreAnswered() throws IOException {
        try (TestSite site = new TestSite(folder, 1, TestSite.RARE_SNAPSHOTS)) {
            BrokerId primary = site.awaitPrimary();
            site.prepare(primary, 1);
            Peer free = TestSite.peers(1).get(0);
            try (SlowLine line = new SlowLine(free.raftAddress(), BYTES_PER_SECOND)) {
                Peer standby = site.startJoiningBroker(
                        new Peer(new BrokerId("b2"), line.address(), free.peerAddress()), free.raftAddress());
                join(site.broker(primary).control().addStandby(standby));
                site.commitLarge(primary);
                awaitAnother(site, primary, standby, "1");

                line.forgetBusiestConnection();

                awaitAnother(site, primary, standby, "2");
            }
        }
    }

    private static void awaitAnother(TestSite site, BrokerId primary, Peer standby, String request) {
        long written =
                join(site.assign(primary, "user" + request, request)).position().index();
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> site.broker(standby.id()).status().applied() >= written);
    }
}
