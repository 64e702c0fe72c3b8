package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another broker leads, and the old primary has yet to hear of it. */
class UnawarePrimaryTest {

    /** Now and then the old one gives up before it is asked. */
    private static final int ROUNDS = 5;

    @TempDir
    private Path folder;

    @Test
    void doesNotTellWhatWasBeforeItsSuccessor() {
        boolean wasUnaware = false;
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            site.prepare(site.awaitPrimary(), 1);
            for (int round = 0; round < ROUNDS && !wasUnaware; round++) {
                BrokerId old = site.awaitPrimary();
                // Ratis would take the answer to this one for proof later on.
                assertThat(TestSite.join(sessions(site, old)).value()).isEqualTo(round);

                CompletionStage<ReadResult<Integer>> pendingRead;
                Isolation alone = new Isolation(old);
                try {
                    TestSite.join(site.assign(successor(site, old), "user-" + round, "request-" + round));
                    wasUnaware = site.broker(old).leading();
                    pendingRead = sessions(site, old);
                    wasUnaware &= site.broker(old).leading();
                } finally {
                    alone.end();
                }
                assertThat(TestSite.join(pendingRead).value()).isEqualTo(round + 1);
            }
        }
        assertThat(wasUnaware)
                .as("an old primary was asked that took itself for the present one")
                .isTrue();
    }

    private static CompletionStage<ReadResult<Integer>> sessions(TestSite site, BrokerId asked) {
        return site.broker(asked)
                .read(
                        Freshness.LINEARIZABLE,
                        Deadline.after(TestSite.LIMIT),
                        view -> view.sessions().size());
    }

    /** The others are told that the old primary has ended, and do not wait for a timeout. */
    private static BrokerId successor(TestSite site, BrokerId old) {
        List<BrokerId> others =
                site.ids().stream().filter(id -> !id.equals(old)).toList();
        others.forEach(id -> site.broker(id).processEnded(old));
        return Awaitility.await()
                .until(
                        () -> others.stream()
                                .filter(id -> site.broker(id).leading())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
