package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.ReplicationSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who belongs to a group is in its log, each with the address that it had when it came. */
class MovedBrokerTest {

    @Test
    void isToldThatTheOthersLookForItWhereItWas(@TempDir Path folder) throws IOException {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            site.prepare(site.awaitPrimary(), 1);
            BrokerId moved = site.awaitSecondary();
            ReplicationSettings before = site.settings(moved, false);
            Peer known = before.group().selfPeer();
            assertThat(site.broker(moved).status().warnings()).isEmpty();
            site.stop(moved);

            Peer free = TestSite.peers(1).get(0);
            Peer now = new Peer(moved, free.raftAddress(), free.peerAddress());
            Replication broker = site.start(moved, at(now, before));

            assertThat(broker.status().warnings())
                    .singleElement()
                    .asString()
                    .contains(known.raftAddress(), now.raftAddress(), "restore the old ones", "replace " + moved)
                    .contains("without one, stop all brokers and run 'usher site recover'");
        }
    }

    /** Whoever listens on every address cannot give that as its own. */
    @Test
    void isKnownWhereOthersReachItAndNotWhereItListens(@TempDir Path folder) {
        try (TestSite site = new TestSite(folder, TestSite.RARE_SNAPSHOTS, 1)) {
            BrokerId only = site.ids().get(0);
            ReplicationSettings base = site.settings(only, true);
            Peer listening = base.group().selfPeer();
            Peer reported = new Peer(only, "127.0.0.1:1", "127.0.0.1:2");
            PeerGroup group = new PeerGroup(
                    base.group().site(), only, List.of(reported), Optional.of(listening), false, Optional.empty());

            Replication broker = site.start(only, with(group, base));
            site.awaitPrimary();

            assertThat(broker.members().all()).containsExactly(reported);
        }
    }

    private static ReplicationSettings at(Peer now, ReplicationSettings before) {
        PeerGroup group = before.group();
        List<Peer> peers = group.peers().stream()
                .map(peer -> peer.id().equals(now.id()) ? now : peer)
                .toList();
        return with(new PeerGroup(group.site(), group.self(), peers, group.tls()), before);
    }

    private static ReplicationSettings with(PeerGroup group, ReplicationSettings before) {
        return new ReplicationSettings(
                group, before.storage(), before.election(), before.batching(), before.snapshots());
    }
}
