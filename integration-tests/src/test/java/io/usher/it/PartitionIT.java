package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.client.CallOutcome;
import io.usher.it.cluster.LinkState;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.CheckedRun.Result;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.HostFleet;
import io.usher.it.traffic.RecordingClient;
import io.usher.it.traffic.Workload;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The network between brokers fails, without anybody being told. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Stories
class PartitionIT {

    private static final Duration SHORT = Duration.ofSeconds(4);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** For what takes some two seconds when nothing else is done on the machine. */
    private static final Duration SOON = Duration.ofSeconds(5);

    private final Workspace site;

    private TestCluster cluster;
    private CheckedRun run;
    private Workload people;

    PartitionIT(Workspace site) {
        this.site = site;
    }

    @BeforeEach
    void peopleAtWorkOnThreeBrokers() {
        cluster = site.start(TestCluster.aCluster().withBrokers(3).withRelays());
        run = site.record(cluster);
        Farm.setUp(run.client(), Pool.newBuilder().setMaxSessionsPerHost(10));
        HostFleet fleet = run.hosts(new HostFleet.Shape(4, Farm.POOL, 10));
        people = site.keep(
                new Workload(run.clients(4), fleet, new Workload.Pace(30, Duration.ofMillis(40)), site.seed()));
        awaitMoreWork();
    }

    @Test
    void keepsEveryPromiseOverBadLinksAndWhenThePrimaryIsCutOff() {
        linksThatBreakAndDelayCostTimeAndNothingElse();
        aPrimaryThatIsCutOffRefusesAndNeverLiesWhileTheOthersGoOn();
        people.close();
        Result result = run.finish();

        assertThat(result.violations()).as(site.about(result)).isEmpty();
        assertThat(result.coverage().terms()).as("terms in the log").isGreaterThan(1);
    }

    private void aPrimaryThatIsCutOffRefusesAndNeverLiesWhileTheOthersGoOn() {
        ServerProcess minority = cluster.awaitPrimary();
        RecordingClient alone =
                new RecordingClient("alone", cluster.client(List.of(minority.endpoint())), run.recorder());
        cluster.cutOff(minority);
        awaitMoreWork();

        // Whatever it is asked now, it must not claim to have done or to know.
        assertThat(assign(alone))
                .isNotInstanceOf(CallOutcome.Answered.class)
                .isNotInstanceOf(CallOutcome.Refused.class);
        assertThat(list(alone, ReadConsistency.READ_CONSISTENCY_LINEARIZABLE))
                .isNotInstanceOf(CallOutcome.Answered.class);
        assertThat(list(alone, ReadConsistency.READ_CONSISTENCY_STALE)).isInstanceOf(CallOutcome.Answered.class);
        assertThat(cluster.awaitPrimary()).isNotSameAs(minority);

        cluster.heal();
        awaitMoreWork();
    }

    /** The kernel would give their connections up after a quarter of an hour. */
    @Test
    @Tag("alone")
    void brokersThatWereCutOffAreBackAtOnceWhateverBecameOfTheirConnections() {
        cutOffAndAwaitBack(cluster.secondaries().get(0));
        cutOffAndAwaitBack(cluster.awaitPrimary());
        people.close();
        Result result = run.finish();

        assertThat(result.violations()).as(site.about(result)).isEmpty();
    }

    private void cutOffAndAwaitBack(ServerProcess away) {
        cluster.cutOff(away);
        awaitMoreWork();
        Waiting.until("the others lead", TIMEOUT, () -> cluster.awaitPrimary() != away);
        cluster.healForNewConnections();

        RecordingClient alone =
                new RecordingClient("alone-" + away.id(), cluster.client(List.of(away.endpoint())), run.recorder());
        Waiting.until(
                away + " knows what is new",
                SOON,
                () -> list(alone, ReadConsistency.READ_CONSISTENCY_LINEARIZABLE, Duration.ofSeconds(1))
                        instanceof CallOutcome.Answered);
    }

    private void linksThatBreakAndDelayCostTimeAndNothingElse() {
        cluster.setLinksOf(cluster.secondaries().get(0), LinkState.delayedBy(Duration.ofMillis(30)));
        awaitMoreWork();
        ServerProcess other = cluster.secondaries().get(1);
        cluster.setLinksOf(other, LinkState.CUT);
        awaitMoreWork();
        cluster.heal();
        awaitMoreWork();
    }

    private static CallOutcome<AssignSessionResponse> assign(RecordingClient client) {
        return client.call(
                SessionServiceGrpc.getAssignSessionMethod(),
                AssignSessionRequest.newBuilder()
                        .setUser("nobody-else")
                        .setResource("resources/" + Farm.DESKTOP)
                        .setClientAddress("127.0.0.1")
                        .setRequestId(Farm.newRequestId())
                        .build(),
                SHORT);
    }

    private static CallOutcome<ListSessionsResponse> list(RecordingClient client, ReadConsistency consistency) {
        return list(client, consistency, SHORT);
    }

    private static CallOutcome<ListSessionsResponse> list(
            RecordingClient client, ReadConsistency consistency, Duration limit) {
        return client.call(
                SessionServiceGrpc.getListSessionsMethod(),
                ListSessionsRequest.newBuilder()
                        .setPageSize(1000)
                        .setConsistency(consistency)
                        .build(),
                limit);
    }

    private void awaitMoreWork() {
        int before = people.admitted();
        Waiting.until("people at work", TIMEOUT, () -> people.admitted() >= before + 10);
    }
}
