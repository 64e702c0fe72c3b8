package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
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
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PromoteBrokerRequest;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A site goes from an earlier release to this build and back under load, and then forward for good. Its feature level
 * is raised if the release has a lower one; {@link FeatureLevelIT} raises a level whatever the releases have.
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

    private static final int CONFLICT = 4;

    private final Installation present = Installation.ofThisBuild();
    private final List<SteadyCalls.Longest> longest = new ArrayList<>();

    private final Workspace site;

    UpgradeIT(Workspace site) {
        this.site = site;
    }

    @Test
    void upgradesFromTheNewestReleaseAndRollsOneBrokerBackWithoutAFailedCall() throws IOException {
        EarlierRelease earlier = EarlierRelease.newest();
        upgrade(earlier, (cluster, people) -> {
            ServerProcess broker = cluster.secondaries().get(0);
            change(cluster, people, broker, earlier.installation());
            promote(cluster, broker);
            awaitWork(people);
            change(cluster, people, broker, present);
        });
    }

    @ParameterizedTest
    @MethodSource("io.usher.it.EarlierRelease#all")
    void rollsThreeBrokersForwardAndBackUnderLoadWithoutAFailedCall(EarlierRelease earlier) throws IOException {
        upgrade(earlier, (cluster, people) -> {
            roll(cluster, people, earlier.installation(), earlier);
            roll(cluster, people, present, earlier);
        });
    }

    /** @param backAndForth runs when all brokers have this build, before the feature level is raised */
    private void upgrade(EarlierRelease earlier, BiConsumer<TestCluster, SteadyCalls> backAndForth) throws IOException {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3).from(earlier.installation()));
        CheckedRun run = site.record(cluster);
        Farm.setUp(run.client(), Pool.newBuilder().setMaxSessionsPerHost(10));
        Workload assignments = site.keep(new Workload(run.clients(2), run.hosts(THREE_HOSTS), STEADY, site.seed()));
        SteadyCalls people = site.keep(new SteadyCalls(cluster.client(), cluster.endpoints()));
        awaitWork(people);

        roll(cluster, people, present, earlier);
        keepsItsLevel(cluster, earlier);
        backAndForth.accept(cluster, people);
        if (earlier.hasLowerLevel()) {
            CommandResult raised = cluster.run(cluster.broker("b2"), "site", "upgrade", "--yes");
            assertThat(raised.status()).as(raised.output()).isZero();
        }
        assertThat(levelOf(cluster)).isEqualTo(FeatureLevel.highest());
        awaitWork(people);
        // The workload has a fixed pace, so a fast machine gets here with too short a history.
        Waiting.until("more than 100 logons", TIMEOUT, () -> assignments.admitted() > 100);
        longest.add(people.longest());
        people.close();
        assignments.close();
        System.out.println("upgrade: " + people.answered() + " calls, "
                + people.failures().size() + " failed; longest write and read while each broker changed: " + longest);

        assertThat(people.failures()).isEmpty();
        if (earlier.hasLowerLevel()) {
            goesBackInVain(cluster, earlier);
        }
        Result result = run.finish(object -> withoutNewFields(object, earlier));
        assertThat(result.violations()).as(site.about(result)).isEmpty();
        assertThat(result.coverage().answered("AssignSession")).isGreaterThan(100);
        assertThat(result.coverage().unknown() + result.coverage().notDone())
                .as("failed calls of %s", result.coverage())
                .isZero();
    }

    /** Removes the fields that the release does not have. */
    private static Message withoutNewFields(Message object, EarlierRelease earlier) {
        if (object instanceof Host host && !earlier.level().covers(FeatureLevel.HEALTH)) {
            return host.toBuilder().clearSeatCount().build();
        }
        if (earlier.level().covers(FeatureLevel.LAUNCHES)) {
            return object;
        }
        if (object instanceof Session session) {
            return session.toBuilder().clearRunningResources().build();
        }
        return object instanceof Pool pool
                ? pool.toBuilder().clearStopDelay().clearStartTimeout().build()
                : object;
    }

    private static void keepsItsLevel(TestCluster cluster, EarlierRelease earlier) throws IOException {
        assertThat(levelOf(cluster)).isEqualTo(earlier.level());
        String status = cluster.run(cluster.broker("b1"), "cluster", "status", "-o", "wide")
                .output();
        if (earlier.hasLowerLevel()) {
            assertThat(status)
                    .contains("feature level " + earlier.level() + " (all brokers support " + FeatureLevel.highest()
                            + ": 'usher site upgrade')");
        } else {
            assertThat(status).contains("b1").doesNotContain("usher site upgrade");
        }
    }

    private static FeatureLevel levelOf(TestCluster cluster) throws IOException {
        GetSiteResponse.Builder response = GetSiteResponse.newBuilder();
        JsonFormat.parser()
                .merge(
                        cluster.run(cluster.broker("b1"), "site", "get", "-o", "json")
                                .output(),
                        response);
        return new FeatureLevel(response.getSite().getFeatureLevel());
    }

    /** The secondaries first, and the primary when another one leads. */
    private void roll(TestCluster cluster, SteadyCalls people, Installation release, EarlierRelease earlier) {
        ServerProcess first = cluster.awaitPrimary();
        List<ServerProcess> order = new ArrayList<>(cluster.secondaries());
        order.add(first);
        for (ServerProcess broker : order) {
            change(cluster, people, broker, release);
            if (broker == order.get(0) && release.equals(present) && earlier.hasLowerLevel()) {
                refusesToRaiseTheLevel(cluster, broker, earlier);
            }
        }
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
        longest.add(people.longest());
        System.out.println("upgrade: " + broker + " changed, " + people.answered() + " calls, "
                + people.failures().size() + " failed, longest write and read " + longest.get(longest.size() - 1));
    }

    private static void restart(TestCluster cluster, ServerProcess broker) {
        broker.start();
        cluster.awaitEveryBroker();
        cluster.awaitPrimary();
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

    private static void refusesToRaiseTheLevel(TestCluster cluster, ServerProcess upgraded, EarlierRelease earlier) {
        CommandResult tooEarly = cluster.run(upgraded, "site", "upgrade", "--yes");
        assertThat(tooEarly.status()).as(tooEarly.output()).isEqualTo(CONFLICT);
        assertThat(tooEarly.output()).contains("level " + earlier.level() + ")");
        System.out.println(tooEarly.output()
                + cluster.run(upgraded, "site", "upgrade", "--dry-run").output());
    }

    private void goesBackInVain(TestCluster cluster, EarlierRelease earlier) throws IOException {
        ServerProcess b3 = cluster.broker("b3");
        b3.stop();
        b3.switchTo(earlier.installation());
        b3.start();
        assertThat(b3.awaitEnd(TIMEOUT)).isNotZero();
        String log = Files.readString(b3.log());
        System.out.println("upgrade: the previous release says: "
                + log.lines()
                        .filter(line -> line.contains("feature level") || line.contains("does not know"))
                        .reduce((one, next) -> next)
                        .orElse("nothing"));
        // Whichever it meets first: the command that raises the level, or an entry that was written since.
        assertThat(log)
                .containsAnyOf(
                        "the site is at feature level " + FeatureLevel.highest() + ", this version supports 1 to "
                                + earlier.level(),
                        "holds something that this version does not know");
        b3.switchTo(present);
        b3.start();
        cluster.awaitEveryBroker();
    }

    private static void awaitWork(SteadyCalls people) {
        long before = people.answered();
        Waiting.until("people at work", TIMEOUT, () -> people.answered() > before + 100);
    }
}
