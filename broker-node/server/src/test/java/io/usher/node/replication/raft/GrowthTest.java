package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Peer;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker is added whose vote counts from the first moment on, and cannot be reached at that moment. */
class GrowthTest {

    @ParameterizedTest(name = "{0} brokers, of which {1} is down, and a newcomer that hears of {2} changes")
    @CsvSource({"1, 0, 0", "1, 0, 1", "3, 1, 0", "3, 1, 1"})
    void aSiteGoesOnThatLostItsPrimaryInTheMiddleOfAnAddition(int brokers, int down, int heard, @TempDir Path folder) {
        try (TestSite site = new TestSite(folder, brokers, TestSite.RARE_SNAPSHOTS)) {
            site.prepare(site.awaitPrimary(), 1);
            for (int i = 0; i < down; i++) {
                site.stop(site.awaitSecondary());
            }
            BrokerId primary = site.awaitPrimary();
            Peer joiner = site.startJoiningBroker("late" + brokers + heard);

            try (Interruption interruption = new Interruption(joiner.id(), heard)) {
                var _ = site.broker(primary).control().add(joiner);
                Awaitility.await("the end of the lead")
                        .until(() ->
                                interruption.began() && !site.broker(primary).leading());
            }

            assertThat(join(site.assign(primary, "ada", "one")).reply()).isInstanceOf(Answer.Granted.class);
            Awaitility.await("the vote of the newcomer")
                    .until(() -> site.broker(joiner.id()).members().isVoter(joiner.id()));
        }
    }
}
