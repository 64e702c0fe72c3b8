package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DigestsTest {

    @Test
    void aFingerprintSaysOnlyWhatTheBrokerKnowsOfExactlyThatRevision(@TempDir Path folder) {
        try (TestSite site = new TestSite(folder, 1, TestSite.RARE_SNAPSHOTS)) {
            BrokerId only = site.awaitPrimary();
            site.prepare(only, 1);
            Replication broker = site.broker(only);
            long present =
                    TestSite.join(site.assign(only, "alice", "r1")).position().index();
            OptionalLong term = OptionalLong.of(broker.term());
            String digest = TestSite.join(broker.digest(present, Deadline.after(TestSite.LIMIT)))
                    .digest();

            assertThat(fingerprint(broker, present)).isEqualTo(new Fingerprint(term, Optional.of(digest)));
            assertThat(fingerprint(broker, present - 1)).isEqualTo(new Fingerprint(term, Optional.empty()));
            assertThat(fingerprint(broker, present + 1_000_000)).isEqualTo(Fingerprint.UNKNOWN);
        }
    }

    private static Fingerprint fingerprint(Replication broker, long revision) {
        return TestSite.join(broker.endpoint().fingerprint(revision));
    }
}
