package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.usher.node.agent.Entry;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The site has no primary for a while, and its hosts run on with their users. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Stories
class OutageIT {

    private static final int HOSTS = 12;
    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** Long enough for agents that wait longer after every failure. */
    private static final Duration OUTAGE = Duration.ofSeconds(40);
    /** What brokers give agents to come back. */
    private static final Duration RETURN = Duration.ofMinutes(1);

    private final Workspace site;

    OutageIT(Workspace site) {
        this.site = site;
    }

    @Test
    void losesNoHostAndNoSessionWhenThereWasNoPrimaryForLong() {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3));
        CheckedRun run = site.record(cluster);
        RecordingClient client = run.client();
        Farm.setUp(client, Pool.newBuilder());
        HostFleet fleet = run.hosts(new HostFleet.Shape(HOSTS, Farm.POOL, 10));
        Waiting.until("hosts", LIMIT, () -> Farm.hostsUp(client) == HOSTS);
        for (int user = 0; user < HOSTS; user++) {
            beginToWork(client, fleet, "user-" + user);
        }
        Waiting.until(
                "users at work",
                LIMIT,
                () -> sessions(client).values().stream().allMatch(state -> state == Session.State.STATE_ACTIVE));
        Map<String, Session.State> before = sessions(client);
        Map<String, String> lives = lives(client);

        cluster.brokers().forEach(ServerProcess::kill);
        // It answers, and cannot serve.
        cluster.brokers().get(0).start();
        long began = System.nanoTime();
        Waiting.until("the time to pass", OUTAGE.plus(LIMIT), () -> System.nanoTime() - began > OUTAGE.toNanos());
        cluster.start();
        cluster.awaitPrimary();
        Waiting.until(
                "agents with brokers",
                RETURN,
                () -> fleet.hosts().stream().allMatch(host -> host.broker().isPresent()));

        assertThat(lives(client))
                .as("registrations; a lost host has another one")
                .isEqualTo(lives);
        assertThat(sessions(client)).hasSize(HOSTS).isEqualTo(before);
        Result result = run.finish();
        assertThat(result.violations()).as(site.about(result)).isEmpty();
    }

    private static void beginToWork(RecordingClient client, HostFleet fleet, String user) {
        Assignment assignment = Farm.must(client.call(
                        SessionServiceGrpc.getAssignSessionMethod(),
                        AssignSessionRequest.newBuilder()
                                .setUser(user)
                                .setResource("resources/" + Farm.DESKTOP)
                                .setClientAddress("127.0.0.1")
                                .setRequestId(Farm.newRequestId())
                                .build(),
                        LIMIT))
                .getAssignment();
        assertThat(fleet.host(assignment.getHost())
                        .arrive(user, assignment)
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(Entry.Granted.class);
    }

    private static Map<String, Session.State> sessions(RecordingClient client) {
        return Farm.must(client.call(
                        SessionServiceGrpc.getListSessionsMethod(),
                        ListSessionsRequest.newBuilder().setPageSize(1000).build(),
                        LIMIT))
                .getSessionsList()
                .stream()
                .collect(Collectors.toMap(Session::getName, Session::getState));
    }

    private static Map<String, String> lives(RecordingClient client) {
        return Farm.must(client.call(
                        HostServiceGrpc.getListHostsMethod(),
                        ListHostsRequest.newBuilder().setPageSize(1000).build(),
                        LIMIT))
                .getHostsList()
                .stream()
                .collect(Collectors.toMap(Host::getName, Host::getIncarnation));
    }
}
