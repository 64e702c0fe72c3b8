package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.usher.it.client.CallingClient;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.HostFleet;
import io.usher.it.traffic.RecordingClient;
import io.usher.it.traffic.SteadyCalls;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.BrokerStatus.Role;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A site is lost with all its brokers, and goes on from a backup; or with most of them, and goes on from the last. */
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Stories
class BackupIT {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int USERS = 20;

    private final Workspace site;

    BackupIT(Workspace site) {
        this.site = site;
    }

    @Test
    void bringsUsersBackToTheirSessionsInASiteThatIsRestoredFromABackupOfABusyOne() {
        Path backup = site.folder().resolve("monday.backup");
        TestCluster old = site.start(TestCluster.aCluster().withBrokers(3));
        List<Assignment> before = setUpAndAssign(old);
        SteadyCalls people = site.keep(new SteadyCalls(old.client(), old.endpoints()));

        CommandResult saved = usher(
                "backup", "save", backup.toString(), server(old.secondaries().get(0)));

        people.close();
        assertThat(saved.status()).as(saved.output()).isZero();
        assertThat(people.failures()).isEmpty();
        assertThat(usher("backup", "verify", backup.toString()).output()).isEqualTo(saved.output());
        old.brokers().forEach(ServerProcess::kill);

        TestCluster anew = site.startBeside(
                "restored", TestCluster.aCluster().withBrokers(3).restoredFrom(backup));
        List<Assignment> after = assignAll(anew.client());

        assertThat(after)
                .extracting(Assignment::getSession)
                .isEqualTo(before.stream().map(Assignment::getSession).toList());
        assertThat(after)
                .extracting(Assignment::getEndpoint)
                .isEqualTo(before.stream().map(Assignment::getEndpoint).toList());
        anew.killPrimary().start();
        anew.awaitEqualDigests();
        grow(anew);
    }

    @Test
    void goesOnAloneFromTheLastBrokerAndKeepsTheOthersOut() throws IOException {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3));
        List<Assignment> before = setUpAndAssign(cluster);
        cluster.awaitEqualDigests();
        List<ServerProcess> dead =
                List.of(cluster.awaitPrimary(), cluster.secondaries().get(0));
        ServerProcess left = cluster.secondaries().get(1);
        String configuration = "--config=" + left.folder().resolve("broker.yaml");
        CommandResult running = usher("site", "recover", configuration, "--i-accept-data-loss");
        assertThat(running.status()).isEqualTo(1);
        assertThat(running.output()).contains("is in use by another broker process; stop it first");
        left.kill();
        CommandResult early = usher("site", "recover", configuration, "--i-accept-data-loss");
        assertThat(early.output()).contains(". If a majority is left, start this broker normally");
        dead.forEach(cluster::forget);

        CommandResult look = usher("site", "recover", configuration, "--dry-run");
        assertThat(look.output()).contains("members      b1 ", USERS + " live sessions", "nothing was changed");
        CommandResult careless = usher("site", "recover", configuration);
        assertThat(careless.status()).isEqualTo(4);
        assertThat(careless.output())
                .contains("all changes of site it that ", " never got would be lost", "--i-accept-data-loss");
        CommandResult done = usher("site", "recover", configuration, "--i-accept-data-loss");
        assertThat(done.status()).as(done.output()).isZero();
        left.start();
        cluster.awaitPrimary();

        assertThat(assignAll(cluster.client()))
                .extracting(Assignment::getSession)
                .isEqualTo(before.stream().map(Assignment::getSession).toList());
        assertThat(cluster.run(left, "audit", "list", "-o", "wide").output()).contains("RecoverSite");
        // Both disks turn up again: the two would be a majority of what was given up.
        dead.forEach(ServerProcess::start);
        for (ServerProcess old : dead) {
            assertThat(old.awaitEnd(LIMIT)).isNotZero();
            assertThat(Files.readString(old.log()))
                    .contains("was recovered or restored from" + " a backup at revision", "cannot be used with it");
        }
        List<ServerProcess> next =
                List.of(cluster.startJoiningBroker("b4", left), cluster.startJoiningBroker("b5", left));
        for (ServerProcess joiner : next) {
            assertThat(cluster.statusOf(joiner).getRole()).isEqualTo(Role.ROLE_STANDBY);
            cluster.membership().add(left, joiner);
        }
        cluster.awaitEqualDigests();
    }

    /** Its log is of another site, beside which all that came after the backup would be given up. */
    @Test
    void letsNoBrokerBeginWithABackupWhileOthersOfItsSiteRun() throws IOException {
        Path backup = site.folder().resolve("monday.backup");
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3));
        List<Assignment> before = setUpAndAssign(cluster);
        ServerProcess lost = cluster.secondaries().get(0);
        assertThat(usher("backup", "save", backup.toString(), server(lost)).status())
                .isZero();
        lost.kill();
        // Its disk is lost.
        MoreFiles.deleteRecursively(lost.storage(), RecursiveDeleteOption.ALLOW_INSECURE);

        lost.restore(backup);
        lost.start();

        assertThat(lost.awaitEnd(LIMIT)).isNotZero();
        assertThat(Files.readString(lost.log()))
                .contains(
                        "restoring a backup creates a new site, but other brokers of site" + " it are running",
                        "usher broker replace");
        assertThat(assignAll(cluster.client()))
                .extracting(Assignment::getSession)
                .isEqualTo(before.stream().map(Assignment::getSession).toList());
        assertThat(cluster.brokers()).filteredOn(ServerProcess::isRunning).hasSize(2);
    }

    /** Everybody's assignment on three hosts. */
    private List<Assignment> setUpAndAssign(TestCluster cluster) {
        CheckedRun run = site.record(cluster);
        RecordingClient administrator = run.client();
        // No agent speaks to the site that follows: its hosts have to count as up until everybody is back.
        Farm.setLeases(administrator, Duration.ofSeconds(60), Duration.ofSeconds(120));
        Farm.setUp(administrator, Pool.newBuilder());
        HostFleet fleet = run.hosts(new HostFleet.Shape(3, Farm.POOL, 0));
        Waiting.until(
                "the hosts",
                LIMIT,
                () -> Farm.hostsUp(administrator) == fleet.hosts().size());
        return assignAll(administrator);
    }

    /** A newcomer learns from the brokers which restored site it comes to: no other Raft group would let it in. */
    private static void grow(TestCluster restored) {
        ServerProcess asked = restored.broker("b1");
        ServerProcess joiner = restored.startJoiningBroker("b4", asked);
        assertThat(restored.statusOf(joiner).getRole()).isEqualTo(Role.ROLE_STANDBY);
        restored.membership().add(asked, joiner);
        restored.awaitEqualDigests();
    }

    private static List<Assignment> assignAll(CallingClient client) {
        return IntStream.range(0, USERS)
                .mapToObj(user -> assign(client, "user-" + user))
                .toList();
    }

    private static Assignment assign(CallingClient client, String user) {
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/" + Farm.DESKTOP)
                .setClientAddress("127.0.0.1")
                .setRequestId(Farm.newRequestId())
                .build();
        return Farm.must(client.call(SessionServiceGrpc.getAssignSessionMethod(), request, LIMIT))
                .getAssignment();
    }

    private static String server(ServerProcess broker) {
        return "--server=" + broker.endpoint().address();
    }

    private static CommandResult usher(String... arguments) {
        return CommandResult.of(List.of(arguments));
    }
}
