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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The brokers of a site below the floor are upgraded together, and raise it through the log. */
@Tag("upgrade")
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Stories
class FloorIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Workspace site;

    FloorIT(Workspace site) {
        this.site = site;
    }

    @Test
    void brokersWithUnequalLogsAgreeAlthoughAllCrashDuringTheRaise() throws IOException {
        TestCluster cluster = PreviousRelease.oldSite(site);
        ServerProcess primary = cluster.awaitPrimary();
        List<ServerProcess> secondaries = cluster.secondaries();
        succeeds(cluster, primary, "pool", "create", "on-three");
        secondaries.get(0).kill();
        succeeds(cluster, primary, "pool", "create", "on-two");
        secondaries.get(1).pause();
        assertThat(cluster.run(primary, "pool", "create", "on-one", "--timeout", "1s")
                        .status())
                .isNotZero();
        cluster.brokers().forEach(ServerProcess::end);

        cluster.brokers().forEach(broker -> broker.switchTo(Installation.ofThisBuild()));
        cluster.start();
        Waiting.until(
                "the backup that precedes the raise",
                TIMEOUT,
                () -> cluster.brokers().stream()
                        .anyMatch(broker -> Files.exists(broker.storage().resolve("level-2.backup"))));
        cluster.brokers().forEach(ServerProcess::kill);
        cluster.start();

        PreviousRelease.awaitLevel(cluster, secondaries.get(0), FeatureLevel.highest());
        cluster.awaitEqualDigests();
        assertThat(succeeds(cluster, secondaries.get(0), "pool", "list")).contains("on-three", "on-two");
    }

    @Test
    void anOldBrokerThatIsLeftRunningIsNamedAndCanBeRemoved() throws IOException {
        TestCluster cluster = PreviousRelease.oldSite(site);
        ServerProcess b1 = cluster.broker("b1");
        ServerProcess b3 = cluster.broker("b3");
        succeeds(cluster, b1, "pool", "create", "office");
        Waiting.until(
                "the log to name all brokers",
                TIMEOUT,
                () -> cluster.brokers().stream()
                        .allMatch(broker -> cluster.run(b1, "broker", "get", broker.id(), "-o", "json")
                                .output()
                                .contains("1.0.0")));
        cluster.brokers().forEach(ServerProcess::kill);
        cluster.brokers().forEach(broker -> broker.switchTo(Installation.ofThisBuild()));
        b3.switchTo(PreviousRelease.installation(), Plant.OLD_BROKER.jvmOption());
        cluster.start();
        cluster.awaitPrimary();

        Waiting.until(
                "the name of the old broker",
                TIMEOUT,
                () -> cluster.run(b1, "cluster", "status").output().contains("waits for b3 (version 1.0.0"));
        assertThat(cluster.run(b1, "pool", "list", "--timeout", "2s").output())
                .contains("raise the site from feature level 2 to 6");
        Path backup = site.folder().resolve("site.backup");
        succeeds(cluster, b1, "backup", "save", backup.toString());
        assertThat(backup).isNotEmptyFile();

        succeeds(cluster, b1, "broker", "promote", "b2");
        // A broker that the log names as the primary can only be removed once its successor is recorded.
        succeeds(cluster, b1, "broker", "promote", "b3");
        b3.kill();
        succeeds(cluster, b1, "broker", "remove", "b3", "--yes");
        cluster.forget(b3);
        PreviousRelease.awaitLevel(cluster, b1, FeatureLevel.highest());
        site.keep(AgentProcess.of(Installation.ofThisBuild(), cluster, site.folder(), "h1", "office"));
        // Loads reach the log only by a duty of the primary.
        Waiting.until(
                "the load of the host",
                TIMEOUT,
                () -> cluster.run(b1, "host", "get", "h1", "-o", "json")
                        .output()
                        .matches("(?s).*memoryTotalBytes\": \"[1-9].*"));
    }

    private static String succeeds(TestCluster cluster, ServerProcess asked, String... arguments) {
        CommandResult result = cluster.run(asked, arguments);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }
}
