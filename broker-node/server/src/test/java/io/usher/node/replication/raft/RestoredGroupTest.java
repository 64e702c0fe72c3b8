package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.core.state.digest.StateDigest;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.storage.SiteOrigin;
import io.usher.node.replication.storage.StorageDirectory;
import io.usher.node.replication.storage.StorageRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups that begin with the state of another one. */
class RestoredGroupTest {

    @TempDir
    private Path folder;

    @Test
    void goesOnWithTheSessionsOfTheBackupAndKeepsThemOverARestart() throws IOException {
        StateImage backup = backup();
        try (TestSite site = new TestSite(folder.resolve("new"), TestSite.RARE_SNAPSHOTS, 3)) {
            for (BrokerId broker : site.ids()) {
                restore(site, broker, backup);
                site.start(broker, false);
            }
            BrokerId primary = site.awaitPrimary();
            Granted again =
                    (Granted) join(site.assign(primary, "ada", "request")).reply();

            assertThat(backup.sessions()).anyMatch(session -> session.id().equals(again.session()));
            assertThat(again.fence().position().index())
                    .isGreaterThan(origin(backup).beginning(backup.applied().index()));

            site.ids().forEach(site::stop);
            site.startAll();
            Granted later = (Granted)
                    join(site.assign(site.awaitPrimary(), "ada", "request")).reply();
            assertThat(later).isEqualTo(again);
        }
    }

    @Test
    void bringsABrokerThatWasAwayUpToDate() throws IOException {
        StateImage backup = backup();
        try (TestSite site = new TestSite(folder.resolve("new"), TestSite.RARE_SNAPSHOTS, 3)) {
            for (BrokerId broker : site.ids().subList(0, 2)) {
                restore(site, broker, backup);
                site.start(broker, false);
            }
            join(site.assign(site.awaitPrimary(), "grace", "request"));
            BrokerId third = site.ids().get(2);
            restore(site, third, backup);

            site.start(third, false);

            Awaitility.await()
                    .untilAsserted(() -> assertThat(digest(site, third)).isEqualTo(digest(site, site.awaitPrimary())));
        }
    }

    /** It would wait for ever for somebody to add it: nobody else is there. */
    @Test
    void isFoundedByABrokerThatOnceJoined() throws IOException {
        StateImage backup = backup();
        try (TestSite site = new TestSite(folder.resolve("new"), TestSite.RARE_SNAPSHOTS, 1)) {
            BrokerId only = site.ids().get(0);
            ReplicationSettings base = site.settings(only, false);
            PeerGroup group = base.group();
            ReplicationSettings joins = new ReplicationSettings(
                    new PeerGroup(group.site(), only, group.peers(), Optional.empty(), true, Optional.empty()),
                    base.storage(),
                    base.election(),
                    base.batching(),
                    base.snapshots());
            restore(joins, backup);

            Replication broker = site.start(only, joins);

            Granted again = (Granted)
                    join(site.assign(site.awaitPrimary(), "ada", "request")).reply();
            assertThat(backup.sessions()).anyMatch(session -> session.id().equals(again.session()));
            assertThat(broker.waits()).isFalse();
        }
    }

    @Test
    void refusesADirectoryThatIsInUse() throws IOException {
        StateImage backup = backup();
        try (TestSite site = new TestSite(folder.resolve("used"), 1, TestSite.RARE_SNAPSHOTS)) {
            BrokerId only = site.awaitPrimary();
            site.stop(only);
            assertThatThrownBy(() -> restore(site, only, backup))
                    .isInstanceOf(StorageRefusedException.class)
                    .hasMessageContaining("must be empty");
        }
    }

    /** A site with two sessions. */
    private StateImage backup() {
        try (TestSite site = new TestSite(folder.resolve("old"), 1, TestSite.RARE_SNAPSHOTS)) {
            BrokerId only = site.awaitPrimary();
            site.prepare(only, 2);
            join(site.assign(only, "ada", "request"));
            join(site.assign(only, "alan", "other"));
            return join(site.broker(only).read(Freshness.LINEARIZABLE, Deadline.after(LIMIT), BrokerView::image))
                    .value();
        }
    }

    private static SiteOrigin origin(StateImage backup) {
        return new SiteOrigin(StateDigest.of(backup), 1);
    }

    private static void restore(TestSite site, BrokerId broker, StateImage backup) throws IOException {
        restore(site.settings(broker, false), backup);
    }

    private static void restore(ReplicationSettings settings, StateImage backup) throws IOException {
        PeerGroup group = settings.group();
        SiteOrigin origin = origin(backup);
        StateImage begin = backup.asNewSite(
                new SiteId(group.site().value()),
                origin.beginning(backup.applied().index()));
        StorageDirectory.restore(group, settings.storage(), origin, begin);
    }

    private static String digest(TestSite site, BrokerId broker) {
        return join(site.broker(broker).digest(0, Deadline.after(LIMIT))).digest();
    }
}
