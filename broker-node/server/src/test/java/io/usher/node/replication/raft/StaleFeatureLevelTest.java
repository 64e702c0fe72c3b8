package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.Command;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.Refusal;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.SkipRenewals;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.UserName;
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

    private static final Command LEVEL_THREE = new SignOutUser(new UserName("vera"));
    private static final Command LEVEL_FOUR = new SkipRenewals();

    @TempDir
    private Path folder;

    @Test
    void commandsAreCheckedAgainstTheLevelOfTheSite() {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            Replication behind = restartAloneAfterUpgrade(site);

            CompletionStage<Committed> supported = submit(behind, LEVEL_THREE);
            CompletionStage<Committed> unsupported = submit(behind, LEVEL_FOUR);
            site.startAll();

            assertThat(join(supported).reply()).isNotInstanceOf(Refusal.class);
            assertThatThrownBy(() -> join(unsupported))
                    .hasCauseInstanceOf(FeatureLevelException.class)
                    .hasMessageContaining("the site is at 3");
        }
    }

    @Test
    void aForwardedCommandCanBeRetriedOnThePrimary() {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            Replication behind = restartAloneAfterUpgrade(site);
            var command = new ForwardedCommand(
                    CommandCodec.encode(new Proposal(Optional.empty(), LEVEL_THREE)), Deadline.after(LIMIT));

            assertThat(join(behind.endpoint().submit(List.of(command))))
                    .containsExactly(new AttemptResult.Failed(AttemptFailure.NOT_PRIMARY));
        }
    }

    /** Returns a broker that missed the upgrade to level 3, and cannot catch up until the others start. */
    private static Replication restartAloneAfterUpgrade(TestSite site) {
        site.prepare(site.awaitPrimary(), 0);
        BrokerId behind = site.awaitSecondary();
        site.stop(behind);
        site.commit(site.awaitPrimary(), new RaiseFeatureLevel(FeatureLevel.THIRD));
        site.ids().stream().filter(id -> !id.equals(behind)).forEach(site::stop);
        return site.start(behind, false);
    }

    private static CompletionStage<Committed> submit(Replication broker, Command command) {
        return broker.submit(new Submission(command, Optional.empty(), Deadline.after(LIMIT)));
    }
}
