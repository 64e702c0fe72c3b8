package io.usher.it.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.client.AccessStream;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.CheckedRun.Result;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.HostFleet;
import io.usher.it.traffic.Watcher;
import io.usher.it.traffic.Workload;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.Pool;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers die, stop and come back while people work. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Stories
class FailoverStories {

    private static final Workload.Pace BUSY = new Workload.Pace(40, Duration.ofMillis(40));
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** Logons that take people longer than brokers wait for each other. */
    private static final int MORE_THAN_A_TIMEOUT = 100;

    private final LoopbackSite site;
    private final Workspace workspace;

    FailoverStories(LoopbackSite site, Workspace workspace) {
        this.site = site;
        this.workspace = workspace;
    }

    @Test
    void keepsEveryPromiseWhenPrimaryAndSecondariesAreKilled() {
        TestCluster cluster = site.cluster();
        CheckedRun run = site.run();
        long start = cluster.awaitEqualDigests();
        Watcher watcher = watcherOfAWorkingSite(run);
        Workload people = work(run);
        AccessStream siem = new AccessStream(workspace.keep(cluster.client()));

        for (int round = 0; round < 2; round++) {
            awaitMoreWork(people);
            siem.catchUp();
            ServerProcess primary = cluster.killPrimary();
            cluster.awaitPrimary();
            awaitMoreWork(people);
            siem.catchUp();
            primary.start();
            ServerProcess secondary = neitherNor(cluster, primary);
            secondary.kill();
            awaitMoreWork(people);
            secondary.start();
        }
        people.close();
        AccessEvent[] streamed = siem.catchUp().toArray(AccessEvent[]::new);
        for (ServerProcess broker : cluster.brokers()) {
            assertThat(AccessStream.of(cluster, broker))
                    .as("access record of " + broker)
                    .startsWith(streamed);
        }

        Result result = site.assertHistoryIsCorrect();
        siem.assertHasEachLaunchOf(result.log(), start);

        assertThat(result.coverage().answered("AssignSession")).isGreaterThan(100);
        assertThat(site.elections()).isGreaterThanOrEqualTo(2);
        assertThat(watcher.streams()).as("streams of the watch").isGreaterThan(1);
    }

    @Test
    void keepsEveryPromiseWhenBrokersStopForAWhileAndGoOn() {
        TestCluster cluster = site.cluster();
        CheckedRun run = site.run();
        watcherOfAWorkingSite(run);
        Workload people = work(run);

        for (int round = 0; round < 2; round++) {
            awaitMoreWork(people);
            ServerProcess paused = cluster.pausePrimary();
            cluster.awaitPrimary();
            awaitMoreWork(people);
            paused.resume();
            ServerProcess secondary = neitherNor(cluster, paused);
            secondary.pause();
            awaitMoreWork(people, MORE_THAN_A_TIMEOUT);
            secondary.resume();
        }
        awaitMoreWork(people);
        people.close();
        site.assertHistoryIsCorrect();

        assertThat(site.elections()).isGreaterThanOrEqualTo(2);
    }

    /** The broker that did not lead before and does not now. */
    private static ServerProcess neitherNor(TestCluster cluster, ServerProcess primaryBefore) {
        return cluster.secondaries().stream()
                .filter(secondary -> !secondary.equals(primaryBefore))
                .findFirst()
                .orElseThrow();
    }

    /** A farm that is set up, and somebody who watches from its first session on. */
    private Watcher watcherOfAWorkingSite(CheckedRun run) {
        var administrator = run.client();
        Farm.setLeases(administrator, Duration.ofSeconds(8), Duration.ofSeconds(12));
        long revision = site.publish(Pool.newBuilder().setMaxSessionsPerHost(10));
        return run.watch(revision);
    }

    private Workload work(CheckedRun run) {
        HostFleet fleet = run.hosts(site.shape(6, 5));
        return workspace.keep(new Workload(run.clients(6), fleet, BUSY, workspace.seed()));
    }

    private static void awaitMoreWork(Workload people) {
        awaitMoreWork(people, 15);
    }

    private static void awaitMoreWork(Workload people, int count) {
        int before = people.admitted();
        Waiting.until("people at work", TIMEOUT, () -> people.admitted() >= before + count);
    }
}
