package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.plant.Plant;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers of this release and of one to come, which supports a feature level more, in one site. */
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Stories
class FeatureLevelIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CONFLICT = 4;
    private static final int NOW = FeatureLevel.highest().value();
    private static final int NEXT = NOW + 1;

    private final Workspace site;

    FeatureLevelIT(Workspace site) {
        this.site = site;
    }

    @Test
    void aSiteUsesWhatANewReleaseBringsOnceEveryBrokerRunsItAndNoneGoesBack() throws IOException {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3));
        ServerProcess b1 = cluster.broker("b1");
        upgrade(cluster, b1);

        // The new broker would understand it, the others would stop at it: it does not come into the log.
        CommandResult early = cluster.run(b1, "folder", "create", "early");
        assertThat(early.status()).as(early.output()).isEqualTo(CONFLICT);
        assertThat(early.output())
                .contains("needs feature level " + NEXT + ", the site is at " + NOW)
                .contains("finish the upgrade");
        CommandResult dryRun = cluster.run(b1, "site", "upgrade", "--dry-run");
        assertThat(dryRun.status()).as(dryRun.output()).isEqualTo(CONFLICT);
        assertThat(dryRun.output()).containsPattern("b1 .*YES").containsPattern("b2 .*TOO-OLD");
        CommandResult tooEarly = cluster.run(b1, "site", "upgrade", "--yes");
        assertThat(tooEarly.status()).as(tooEarly.output()).isEqualTo(CONFLICT);
        assertThat(tooEarly.output())
                .contains("b2 (version")
                .contains("b3 (version")
                .doesNotContain("b1 (version");

        upgrade(cluster, cluster.broker("b2"));
        cluster.broker("b3").stop();
        CommandResult silent = cluster.run(b1, "site", "upgrade", "--yes");
        assertThat(silent.status()).as(silent.output()).isEqualTo(CONFLICT);
        assertThat(silent.output()).contains("b3 (cannot be reached");
        assertThat(cluster.run(b1, "cluster", "status").output()).contains("waits for broker b3 (no answer)");
        upgrade(cluster, cluster.broker("b3"));
        Waiting.until(
                "the next feature level",
                TIMEOUT,
                () -> cluster.run(b1, "site", "get", "-o", "json").output().contains("\"featureLevel\": " + NEXT));
        CommandResult created = cluster.run(b1, "folder", "create", "late");
        assertThat(created.status()).as(created.output()).isZero();
        cluster.awaitEqualDigests();

        goesBackInVain(cluster);
        joinsInVain(cluster, b1);
    }

    private static void upgrade(TestCluster cluster, ServerProcess broker) {
        if (broker.isRunning()) {
            broker.stop();
        }
        broker.switchTo(
                Installation.ofThisBuild(), Plant.NEXT_FEATURE_LEVEL.jvmOption(), Plant.NEXT_FOLDERS.jvmOption());
        broker.start();
        cluster.awaitPrimary();
        cluster.awaitEveryBroker();
    }

    /** It reads in its log, or hears of the others, what it does not support. */
    private static void goesBackInVain(TestCluster cluster) throws IOException {
        ServerProcess b3 = cluster.broker("b3");
        b3.stop();
        b3.switchTo(Installation.ofThisBuild());
        b3.start();

        assertThat(b3.awaitEnd(TIMEOUT)).isNotZero();
        assertThat(Files.readString(b3.log()))
                .contains("the site is at feature level " + NEXT + ", this version supports 1 to " + NOW);
    }

    private static void joinsInVain(TestCluster cluster, ServerProcess asked) throws IOException {
        asked.switchTo(Installation.ofThisBuild());
        ServerProcess old = cluster.startJoiningBroker("b4", asked);

        assertThat(old.awaitEnd(TIMEOUT)).isNotZero();
        assertThat(Files.readString(old.log()))
                .contains("supports feature levels up to " + NOW)
                .contains("is at " + NEXT);
    }
}
