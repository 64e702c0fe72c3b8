package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.Command;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.Refusal;
import io.usher.core.command.SetLogTime;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.AttemptResult;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.FeatureLevelException;
import io.usher.node.replication.ForwardedCommand;
import io.usher.node.replication.Submission;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.Proposal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that has just restarted may not have applied the entry that raised the feature level. */
class StaleFeatureLevelTest {

    private static final Command LEVEL_FOUR = new SetLogTime(LogTime.ZERO);
    private static final Command LEVEL_FIVE = new UpdateSiteConfig(Optional.empty(), List.of(), 1);

    @TempDir
    private Path folder;

    @Test
    void commandsAreCheckedAgainstTheLevelOfTheSite() {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            Replication behind = restartAloneAfterUpgrade(site);

            CompletionStage<Committed> supported = submit(behind, LEVEL_FOUR);
            CompletionStage<Committed> unsupported = submit(behind, LEVEL_FIVE);
            site.startAll();

            assertThat(join(supported).reply()).isNotInstanceOf(Refusal.class);
            assertThatThrownBy(() -> join(unsupported))
                    .hasCauseInstanceOf(FeatureLevelException.class)
                    .hasMessageContaining("the site is at 4");
        }
    }

    @Test
    void aForwardedCommandCanBeRetriedOnThePrimary() {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            Replication behind = restartAloneAfterUpgrade(site);
            var command = new ForwardedCommand(
                    CommandCodec.encode(new Proposal(Optional.empty(), LEVEL_FOUR)), Deadline.after(LIMIT));

            assertThat(join(behind.endpoint().submit(List.of(command))))
                    .containsExactly(new AttemptResult.Failed(AttemptFailure.NOT_PRIMARY));
        }
    }

    /** Returns a broker that missed the upgrade to level 4, and cannot catch up until the others start. */
    private static Replication restartAloneAfterUpgrade(TestSite site) {
        site.prepare(site.awaitPrimary(), 0);
        BrokerId behind = site.awaitSecondary();
        site.stop(behind);
        site.commit(site.awaitPrimary(), new RaiseFeatureLevel(FeatureLevel.SET_LOG_TIME));
        site.ids().stream().filter(id -> !id.equals(behind)).forEach(site::stop);
        return site.start(behind, false);
    }

    private static CompletionStage<Committed> submit(Replication broker, Command command) {
        return broker.submit(new Submission(command, Optional.empty(), Deadline.after(LIMIT)));
    }
}
