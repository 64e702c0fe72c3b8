package io.usher.it.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.AgentProcess;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.FleetHost;
import io.usher.it.traffic.HostFleet;
import io.usher.it.traffic.RecordingClient;
import io.usher.node.agent.Entry;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A host falls off the network with users on it, or loses the only broker that it was set up with. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Stories
class HostLossStories {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration HOST_LEASE = Duration.ofSeconds(3);
    private static final Duration LOST_AFTER = Duration.ofSeconds(5);

    private final LoopbackSite site;
    private final Workspace workspace;

    private TestCluster cluster;
    private CheckedRun run;
    private RecordingClient client;

    HostLossStories(LoopbackSite site, Workspace workspace) {
        this.site = site;
        this.workspace = workspace;
    }

    @BeforeEach
    void threeBrokersAndAFarm() {
        cluster = site.cluster();
        run = site.run();
        client = run.client();
        Farm.setLeases(client, HOST_LEASE, LOST_AFTER);
        site.publish(Pool.newBuilder());
    }

    @Test
    void givesAUserAnotherSessionOnlyWhenTheHostsLeaseIsOverAndKeepsTheOldOne() {
        HostFleet fleet = run.hosts(site.shape(2, 10));
        Waiting.until("hosts", LIMIT, () -> site.hostsUp() == 2);
        Assignment first = assign();
        FleetHost host = fleet.host(first.getHost());
        assertThat(arrive(host, first)).isInstanceOf(Entry.Granted.class);
        Waiting.until("alice at work", LIMIT, () -> stateOf(first) == Session.State.STATE_ACTIVE);

        long silent = System.nanoTime();
        host.cutOff();
        Assignment meanwhile = assign();
        assertThat(meanwhile.getHost()).as("host inside its lease").isEqualTo(first.getHost());
        Assignment elsewhere = Waiting.forValue(
                "a session elsewhere",
                LIMIT,
                () -> Optional.of(assign()).filter(next -> !next.getHost().equals(first.getHost())));
        Duration waited = Duration.ofNanos(System.nanoTime() - silent);

        assertThat(waited).as("time until the user got another session").isGreaterThan(HOST_LEASE);
        assertThat(stateOf(first)).isEqualTo(Session.State.STATE_LOST);
        assertThat(arrive(host, meanwhile)).as("entry outside the lease").isInstanceOf(Entry.Denied.class);
        assertThat(arrive(fleet.host(elsewhere.getHost()), elsewhere)).isInstanceOf(Entry.Granted.class);

        host.reconnect();
        Waiting.until("the old session to return", LIMIT, () -> stateOf(first) == Session.State.STATE_ACTIVE);
        assertThat(host.users()).containsExactly("alice");
        assertThat(stateOf(elsewhere)).isEqualTo(Session.State.STATE_ACTIVE);
        site.assertHistoryIsCorrect();
    }

    @Test
    void sendsAUserElsewhereLongBeforeTheHostIsLostWhenNobodyAnswersAtTheSessionHost() {
        // The host is not lost before the limit below is over.
        Farm.setLeases(client, LIMIT, LIMIT.multipliedBy(2));
        HostFleet fleet = run.hosts(site.shape(2, 10));
        Waiting.until("hosts", LIMIT, () -> site.hostsUp() == 2);
        Assignment first = assign();
        FleetHost host = fleet.host(first.getHost());
        host.turnAway(first);

        Assignment elsewhere = Waiting.forValue("a session elsewhere", LIMIT, () -> {
            Assignment next = assign();
            if (next.getHost().equals(first.getHost())) {
                host.turnAway(next);
                return Optional.empty();
            }
            return Optional.of(next);
        });

        assertThat(arrive(fleet.host(elsewhere.getHost()), elsewhere)).isInstanceOf(Entry.Granted.class);
        site.assertHistoryIsCorrect();
    }

    @Test
    void hostsThatWereSetUpWithOneBrokerGoOnWithTheOthersWhenThatOneIsGone() {
        ServerProcess known = cluster.secondaries().get(0);
        HostFleet fleet = run.hosts(List.of(known.endpoint()), site.shape(2, 10));
        Waiting.until("hosts", LIMIT, () -> site.hostsUp() == 2);
        String address = known.endpoint().address();
        assertThat(fleet.hosts()).allMatch(host -> host.broker().equals(Optional.of(address)));

        known.kill();

        Waiting.until(
                "hosts with other brokers",
                LIMIT,
                () -> fleet.hosts().stream()
                        .allMatch(host ->
                                host.broker().filter(to -> !to.equals(address)).isPresent()));
        Assignment assignment = assign();
        assertThat(arrive(fleet.host(assignment.getHost()), assignment))
                .isInstanceOfSatisfying(
                        Entry.Granted.class,
                        entry -> assertThat(entry.user())
                                .as("whom a broker told of")
                                .contains("alice"));
        Waiting.until("alice at work", LIMIT, () -> stateOf(assignment) == Session.State.STATE_ACTIVE);

        // Only so that what it knew can be checked as well.
        known.start();
        site.assertHistoryIsCorrect();
    }

    @Test
    void missesAnAgentThatWasKilledAndTakesItBackWhenItIsStartedAgain() {
        Map<String, AgentProcess> agents = Map.of("hosts/h1", startAgent("h1"), "hosts/h2", startAgent("h2"));
        Waiting.until("hosts", LIMIT, () -> site.hostsUp() == 2);
        String host = assign().getHost();

        Optional.ofNullable(agents.get(host)).orElseThrow().kill();

        Waiting.until("a session elsewhere", LIMIT, () -> !assign().getHost().equals(host));
        Waiting.until("the host to be missed", LIMIT, () -> site.hostsUp() == 1);
        startAgent(host.substring("hosts/".length()));
        Waiting.until("the host to be back", LIMIT, () -> site.hostsUp() == 2);
        site.assertHistoryIsCorrect();
    }

    private AgentProcess startAgent(String host) {
        return workspace.keep(AgentProcess.start(cluster, workspace.folder(), host, site.pool(), Map.of()));
    }

    private Assignment assign() {
        return Farm.must(client.call(
                        SessionServiceGrpc.getAssignSessionMethod(),
                        AssignSessionRequest.newBuilder()
                                .setUser("alice")
                                .setResource("resources/" + Farm.DESKTOP)
                                .setClientAddress("127.0.0.1")
                                .setRequestId(Farm.newRequestId())
                                .build(),
                        LIMIT))
                .getAssignment();
    }

    private static Entry arrive(FleetHost host, Assignment assignment) {
        return host.arrive("alice", assignment).toCompletableFuture().join();
    }

    private Session.State stateOf(Assignment assignment) {
        return Farm.must(client.call(
                        SessionServiceGrpc.getGetSessionMethod(),
                        GetSessionRequest.newBuilder()
                                .setName(assignment.getSession())
                                .build(),
                        LIMIT))
                .getSession()
                .getState();
    }
}
