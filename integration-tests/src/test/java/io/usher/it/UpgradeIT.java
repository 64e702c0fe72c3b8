package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.CheckedRun.Result;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.HostFleet;
import io.usher.it.traffic.SteadyCalls;
import io.usher.it.traffic.Workload;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PromoteBrokerRequest;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteServiceGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A site of the previous release, below the floor and not strict, goes to this build one machine at a time under load,
 * and finishes the upgrade by itself.
 */
@Tag("alone")
@Tag("upgrade")
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@Stories
class UpgradeIT {

    private static final HostFleet.Shape THREE_HOSTS = new HostFleet.Shape(3, Farm.POOL, 5);
    private static final Workload.Pace STEADY = new Workload.Pace(10, Duration.ofMillis(200));
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** A broker replays the whole log of the story when it starts, while the load goes on. */
    private static final Duration CATCHING_UP = Duration.ofMinutes(3);

    private final Installation present = Installation.ofThisBuild();

    private final Workspace site;

    UpgradeIT(Workspace site) {
        this.site = site;
    }

    @Test
    void rollsForwardAndOneBrokerBackWithoutAFailedCallAndFinishesByItself() throws IOException {
        Installation previous = PreviousRelease.installation();
        TestCluster cluster = PreviousRelease.oldSite(site);
        CheckedRun run = site.record(cluster);
        Farm.setUp(run.client(), Pool.newBuilder().setMaxSessionsPerHost(10));
        Workload assignments = site.keep(new Workload(run.clients(2), run.hosts(THREE_HOSTS), STEADY, site.seed()));
        AgentProcess straggler = startAgent(cluster, previous);
        SteadyCalls people = site.keep(new SteadyCalls(cluster.client(), cluster.endpoints()));
        awaitWork(people);
        assertThat(security(cluster).getStrict()).isFalse();

        roll(cluster, people);
        ServerProcess broker = cluster.secondaries().get(0);
        assertThat(cluster.run(broker, "cluster", "status").output()).contains("waits for host late; install it");
        change(cluster, people, broker, previous);
        promote(cluster, broker);
        awaitWork(people);
        change(cluster, people, broker, present);

        straggler.close();
        startAgent(cluster, present);
        PreviousRelease.awaitLevel(cluster, broker, FeatureLevel.highest());
        assertThat(security(cluster).getStrict()).isTrue();
        awaitWork(people);
        // The workload has a fixed pace, so a fast machine gets here with too short a history.
        Waiting.until("more than 100 logons", TIMEOUT, () -> assignments.admitted() > 100);
        people.close();
        assignments.close();
        assertThat(people.failures()).isEmpty();
        hasBackupsWithoutAnySetup(cluster);

        goesBackInVain(cluster, previous);
        requireNoFailedCall(run.finish());
        restoresTheBackup(cluster, previous);
    }

    private void requireNoFailedCall(Result result) {
        assertThat(result.violations()).as(site.about(result)).isEmpty();
        assertThat(result.coverage().answered("AssignSession")).isGreaterThan(100);
        assertThat(result.coverage().unknown() + result.coverage().notDone())
                .as("failed calls of %s", result.coverage())
                .isZero();
    }

    private AgentProcess startAgent(TestCluster cluster, Installation release) {
        ServerProcess asked = cluster.awaitPrimary();
        cluster.run(asked, "pool", "create", "spare");
        AgentProcess agent = site.keep(AgentProcess.of(release, cluster, site.folder(), "late", "spare"));
        Waiting.until(
                "the host",
                TIMEOUT,
                () -> cluster.run(asked, "host", "get", "late").status() == 0);
        return agent;
    }

    private static SecuritySettings security(TestCluster cluster) {
        return cluster.client()
                .once(
                        "b1",
                        SiteServiceGrpc.getGetSecuritySettingsMethod(),
                        GetSecuritySettingsRequest.getDefaultInstance(),
                        TIMEOUT.toNanos())
                .getSecuritySettings();
    }

    /** The secondaries first, and the primary when another one leads. */
    private void roll(TestCluster cluster, SteadyCalls people) {
        List<ServerProcess> order = new ArrayList<>(cluster.secondaries());
        order.add(cluster.awaitPrimary());
        order.forEach(broker -> change(cluster, people, broker, present));
    }

    private void change(TestCluster cluster, SteadyCalls people, ServerProcess broker, Installation release) {
        if (broker == cluster.awaitPrimary()) {
            promote(cluster, cluster.secondaries().get(0));
        }
        people.leave(broker.id());
        assertThat(broker.stop()).isIn(0, 143);
        broker.switchTo(release);
        people.slowDownDuring(() -> restart(cluster, broker));
        people.comeBack(broker.endpoint());
        awaitWork(people);
        System.out.println("upgrade: " + broker + " changed, " + people.answered() + " calls, "
                + people.failures().size() + " failed, longest write and read " + people.longest());
    }

    private static void restart(TestCluster cluster, ServerProcess broker) {
        broker.start();
        cluster.awaitEveryBroker();
        cluster.awaitPrimary();
        PreviousRelease.awaitLevel(cluster, broker, FeatureLevel.FLOOR);
        agree(cluster);
    }

    /** Brokers of both releases have the same state. */
    private static void agree(TestCluster cluster) {
        Map<String, TestCluster.StateDigest> digests = Waiting.forValue(
                "the digest of every broker at one revision",
                CATCHING_UP,
                () -> Optional.of(cluster.digestsAhead()).filter(UpgradeIT::areOfOneRevision));
        assertThat(Set.copyOf(digests.values())).as(digests.toString()).hasSize(1);
    }

    /** One that has just started may not have caught up in time. */
    private static boolean areOfOneRevision(Map<String, TestCluster.StateDigest> digests) {
        long revisions = digests.values().stream()
                .map(TestCluster.StateDigest::revision)
                .distinct()
                .count();
        return digests.size() == 3 && revisions == 1;
    }

    /** On a busy machine the other one may not take over in time; that is refused, and nothing changes. */
    private static void promote(TestCluster cluster, ServerProcess next) {
        Waiting.until("the promotion of " + next, TIMEOUT, () -> {
            try {
                cluster.client()
                        .once(
                                next.id(),
                                BrokerServiceGrpc.getPromoteBrokerMethod(),
                                PromoteBrokerRequest.newBuilder()
                                        .setName("brokers/" + next.id())
                                        .setRequestId(Farm.newRequestId())
                                        .build(),
                                TIMEOUT.toNanos());
                return true;
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).as(e.getMessage()).isEqualTo(Status.Code.FAILED_PRECONDITION);
                return false;
            }
        });
    }

    private void goesBackInVain(TestCluster cluster, Installation previous) {
        ServerProcess b3 = cluster.broker("b3");
        b3.stop();
        b3.switchTo(previous);
        b3.start();
        assertThat(b3.awaitEnd(TIMEOUT)).isNotZero();
        // Whichever it meets first: the command that raises the level, or an entry that was written since.
        assertThat(b3.log())
                .content()
                .containsAnyOf(
                        "the site is at feature level " + FeatureLevel.highest(),
                        "holds something that this version does not know");
        b3.switchTo(present);
        b3.start();
        cluster.awaitEveryBroker();
    }

    private static void hasBackupsWithoutAnySetup(TestCluster cluster) {
        ServerProcess asked = cluster.awaitPrimary();
        Waiting.until(
                "a backup on every broker",
                TIMEOUT,
                () -> PreviousRelease.status(cluster, asked).getBrokersList().stream()
                        .allMatch(broker -> broker.getBackups().getCount() > 0));
        for (BrokerStatus broker : PreviousRelease.status(cluster, asked).getBrokersList()) {
            Path file = Path.of(broker.getBackups().getLatestFile());
            CommandResult verified = CommandResult.of(Map.of(), List.of("backup", "verify", file.toString()));
            assertThat(verified.status()).as(verified.output()).isZero();
            assertThat(file).content(StandardCharsets.ISO_8859_1).contains("access-record/");
        }
    }

    /** The way back after the upgrade has finished. */
    private void restoresTheBackup(TestCluster cluster, Installation previous) {
        Path backup = cluster.brokers().stream()
                .map(broker -> broker.storage().resolve("level-6.backup"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        TestCluster restored = site.startBeside(
                "restored", TestCluster.aCluster().withBrokers(1).from(previous).restoredFrom(backup));
        assertThat(restored.run(restored.awaitPrimary(), "host", "list").output())
                .contains("late");
    }

    private static void awaitWork(SteadyCalls people) {
        long before = people.answered();
        Waiting.until("people at work", TIMEOUT, () -> people.answered() > before + 100);
    }
}
