package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.usher.it.client.CallOutcome;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.Membership;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.SteadyCalls;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.AddBrokerResponse.State;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.BrokerStatus.Role;
import io.usher.proto.v1.RemoveBrokerResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers come and go while people work. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Stories
class MembershipIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int REMOVED = 71;
    private static final int KILLED = 137;

    private final Workspace site;

    MembershipIT(Workspace site) {
        this.site = site;
    }

    @Test
    void growsFromOneToFiveAndShrinksToThreeWithoutAFailedCall() {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(1));
        Membership membership = cluster.membership();
        ServerProcess b1 = cluster.broker("b1");
        SteadyCalls people = site.keep(new SteadyCalls(cluster.client(), cluster.endpoints()));

        ServerProcess b2 = cluster.startJoiningBroker("b2", b1);
        ServerProcess b3 = cluster.startJoiningBroker("b3", b1);
        awaitStandby(cluster, b2);
        awaitStandby(cluster, b3);
        assertThat(membership.add(b1, b2).getWarningsList())
                .singleElement()
                .asString()
                .contains("2 brokers");
        people.add(b2.endpoint());
        // Any broker may be asked, and passes it on.
        assertThat(membership.add(b2, b3).getWarningsList()).isEmpty();
        people.add(b3.endpoint());
        ServerProcess b4 = cluster.startJoiningBroker("b4", b3);
        ServerProcess b5 = cluster.startJoiningBroker("b5", b2);
        people.slowDownDuring(() -> List.of(b4, b5).forEach(joiner -> awaitStandby(cluster, joiner)));
        membership.add(b3, b4);
        membership.add(b4, b5);
        awaitWork(people);

        remove(cluster, people, b5, b2);
        // The one that leads hands over, and the next one removes it.
        ServerProcess primary = cluster.awaitPrimary();
        RemoveBrokerResponse removed = remove(cluster, people, primary, primary == b4 ? b3 : b4);
        assertThat(removed.getWarningsList()).isEmpty();
        awaitWork(people);
        people.close();
        System.out.println("membership: longest write and read: " + people.longest());

        assertThat(people.failures()).isEmpty();
        assertThat(cluster.brokers()).hasSize(3).doesNotContain(primary, b5);
        cluster.restartAll();
        cluster.awaitEqualDigests();
    }

    /** People who used it go elsewhere first: a broker that ends is of no use to those who insist on it. */
    private static RemoveBrokerResponse remove(
            TestCluster cluster, SteadyCalls people, ServerProcess broker, ServerProcess asked) {
        people.leave(broker.id());
        RemoveBrokerResponse response = cluster.membership().remove(asked, broker);
        assertThat(broker.awaitEnd(TIMEOUT))
                .as("exit status of a broker that was removed")
                .isEqualTo(REMOVED);
        cluster.forget(broker);
        return response;
    }

    @Test
    void asksTheOthersAtThatMomentBeforeABrokerIsRemovedAndReplacesOneThatLostItsDisk() throws IOException {
        // Those that were added later must be as easy to replace as those that the site began with.
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(1));
        ServerProcess b1 = cluster.broker("b1");
        for (ServerProcess next : List.of(cluster.startJoiningBroker("b2", b1), cluster.startJoiningBroker("b3", b1))) {
            awaitStandby(cluster, next);
            cluster.membership().add(b1, next);
        }
        cluster.awaitEqualDigests();
        ServerProcess lost = cluster.secondaries().get(0);
        ServerProcess other = cluster.secondaries().get(1);
        lost.kill();

        // No election timeout has passed: what the primary last heard of it is fresh.
        assertThatThrownBy(() -> cluster.membership().remove(other, other))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("would lose its quorum")
                .hasMessageContaining(lost.id() + " cannot be reached");
        cluster.wipe(lost);
        ServerProcess impostor = cluster.startJoiningBroker(lost.id(), other);
        assertThat(impostor.awaitEnd(TIMEOUT)).isNotZero();
        assertThat(Files.readString(impostor.log())).contains("its storage directory is empty: it has lost its votes");
        cluster.forget(impostor);
        cluster.forget(lost);

        ServerProcess again = cluster.startJoiningBroker(lost.id() + "x", other);
        awaitStandby(cluster, again);
        CommandResult replaced = cluster.run(other, "broker", "replace", lost.id(), "--with", again.id(), "--yes");

        assertThat(replaced.output()).doesNotContain("warning");
        assertThat(replaced.status()).as(replaced.output()).isZero();
        assertThat(cluster.statusOf(again).getRole()).isEqualTo(Role.ROLE_SECONDARY);
        ServerProcess late = cluster.startJoiningBroker(lost.id(), other);
        assertThat(late.awaitEnd(TIMEOUT)).isNotZero();
        assertThat(Files.readString(late.log())).contains("its id cannot be reused");
        cluster.forget(late);
        cluster.awaitEqualDigests();
    }

    @Test
    void anAdditionAndARemovalEndWellWhenThePrimaryIsKilledInTheMiddle() {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3));
        // Whom it asked first will be gone.
        ServerProcess joiner = cluster.startJoiningBroker("b4", cluster.awaitPrimary());
        awaitStandby(cluster, joiner);

        UsherClient client = cluster.client();
        CompletableFuture<State> added = CompletableFuture.supplyAsync(() -> addAnywhere(client, joiner));
        ServerProcess first = cluster.killPrimary();
        assertThat(added.join()).isEqualTo(State.STATE_VOTING);
        first.start();
        cluster.awaitEqualDigests();

        CompletableFuture<CallOutcome<RemoveBrokerResponse>> removed = CompletableFuture.supplyAsync(
                () -> client.call(BrokerServiceGrpc.getRemoveBrokerMethod(), Membership.removal(joiner), TIMEOUT));
        ServerProcess second = cluster.killPrimary();
        assertThat(removed.join()).isInstanceOf(CallOutcome.Answered.class);
        // It may have led, and been killed.
        assertThat(joiner.awaitEnd(TIMEOUT)).isIn(REMOVED, KILLED);
        cluster.forget(joiner);
        if (second != joiner) {
            second.start();
        }
        cluster.awaitEqualDigests();
        assertThat(cluster.awaitPrimary()).isNotEqualTo(joiner);
    }

    @Test
    void aNewcomerWhoseAdditionAnElectionEndedWaitsAgain() {
        TestCluster cluster = site.start(TestCluster.aCluster().withBrokers(3));
        List<ServerProcess> voters = cluster.brokers();
        ServerProcess joiner = cluster.startJoiningBroker("b4", cluster.awaitPrimary());
        awaitStandby(cluster, joiner);
        UsherClient client = cluster.client();
        ServerProcess primary = cluster.awaitPrimary();

        CompletableFuture<State> added = CompletableFuture.supplyAsync(() -> addAnywhere(client, joiner));
        // It has the log then, and nobody else can agree to what the primary makes of it.
        Waiting.until("a log for " + joiner, TIMEOUT, () -> knowsLeader(joiner));
        voters.forEach(ServerProcess::pause);
        primary.kill();
        voters.stream().filter(broker -> broker != primary).forEach(ServerProcess::resume);

        assertThat(added.join()).isEqualTo(State.STATE_VOTING);
        primary.start();
        cluster.awaitEqualDigests();
    }

    private static boolean knowsLeader(ServerProcess joiner) {
        try {
            return Files.readString(joiner.log()).contains("learned that");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks any broker again until it votes, as whoever gets no answer should. */
    private static State addAnywhere(UsherClient client, ServerProcess joiner) {
        return Waiting.forValue("a vote of " + joiner, TIMEOUT, () -> {
            CallOutcome<AddBrokerResponse> outcome =
                    client.call(BrokerServiceGrpc.getAddBrokerMethod(), Membership.addition(joiner), TIMEOUT);
            if (outcome instanceof CallOutcome.Refused<AddBrokerResponse> refused
                    && refused.reason().equals("BROKER_NOT_WAITING")) {
                // A new primary hears of it within seconds, and this client gives each broker two.
                return Optional.empty();
            }
            assertThat(outcome).isInstanceOf(CallOutcome.Answered.class);
            return Optional.of(((CallOutcome.Answered<AddBrokerResponse>) outcome)
                            .answer()
                            .getState())
                    .filter(state -> state != State.STATE_CATCHING_UP);
        });
    }

    private static void awaitStandby(TestCluster cluster, ServerProcess joiner) {
        assertThat(cluster.statusOf(joiner).getRole()).isEqualTo(Role.ROLE_STANDBY);
    }

    private static void awaitWork(SteadyCalls people) {
        long before = people.answered();
        Waiting.until("people at work", TIMEOUT, () -> people.answered() > before + 100);
    }
}
