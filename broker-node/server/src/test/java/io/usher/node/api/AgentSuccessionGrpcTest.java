package io.usher.node.api;

import static io.usher.node.api.FakeAgent.registration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.node.primary.PingAnswer;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.RequestActionsRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What becomes of an agent that registers for a host for which another one speaks. */
class AgentSuccessionGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();
    private final FakeAgent agent = new FakeAgent(api);
    private final FakeAgent second = new FakeAgent(api, "another instance");

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void turnsASecondAgentAwayWhileTheFirstOneSpeaks() {
        HostIncarnation first = register();
        silentFor(Duration.ofMillis(1_990));

        registerSecond();

        Errors error = awaitFailure();
        assertThat(error.reason()).isEqualTo("HOST_HAS_AGENT");
        assertThat(error.message()).contains("another agent is registered for host h2");
        assertThat(new FakeAgent(api).register("h2").getIncarnation()).isEqualTo(first.toString());
    }

    @Test
    void leavesTheOrdersOfTheHostToTheFirstAgentThen() {
        register();
        silentFor(Duration.ofMillis(1_990));
        registerSecond();
        awaitFailure();

        api.actions()
                .requestActions(RequestActionsRequest.newBuilder()
                        .setKind(Action.Kind.KIND_REBOOT)
                        .setHost("hosts/h2")
                        .build());

        assertThat(agent.heard).filteredOn(ConnectResponse::hasOrdersWaiting).hasSize(1);
    }

    @Test
    void letsAnAgentThatWasStartedAgainInAsSoonAsAPingOfTheEarlierOneIsOverdue() {
        HostIncarnation first = register();
        CompletableFuture<PingAnswer> answer = new CompletableFuture<>();
        api.pingAnswer = answer;
        registerSecond();
        silentFor(Duration.ofSeconds(2));

        answer.complete(new PingAnswer.SilentFor(Duration.ofMillis(1_900)));

        await().untilAsserted(() -> assertThat(second.heard).isNotEmpty());
        assertThat(second.incarnation()).isGreaterThan(first);
    }

    @Test
    void letsNoSecondAgentThatGoesOnTryingInDuringAShortPauseOfTheFirstOne() {
        register();
        CompletableFuture<PingAnswer> answer = new CompletableFuture<>();
        api.pingAnswer = answer;
        registerSecond();
        silentFor(Duration.ofMillis(10));
        answer.complete(new PingAnswer.SilentFor(Duration.ofMillis(1_900)));
        awaitFailure();

        silentFor(Duration.ofMillis(4_950));
        FakeAgent again = new FakeAgent(api, "another instance");
        again.say(registration("h2", "pools/office", "another instance"));

        await().until(again::hasFailed);
        silentFor(Duration.ofSeconds(5));
        new FakeAgent(api, "another instance").register("h2");
    }

    @Test
    void neverLetsInACloneThatHasRunBesideTheOriginal() {
        HostIncarnation first = register();
        ConnectRequest.Builder clone = registration("h2", "pools/office", "clone").toBuilder();
        clone.getRegisterBuilder().setEndpoint("clone.example:3389");
        for (int attempt = 0; attempt < 3; attempt++) {
            CompletableFuture<PingAnswer> answer = new CompletableFuture<>();
            api.pingAnswer = answer;
            FakeAgent refused = new FakeAgent(api, "clone");
            refused.say(clone.build());
            silentFor(Duration.ofMillis(10));
            answer.complete(new PingAnswer.SilentFor(Duration.ofMillis(attempt == 0 ? 1_900 : 4_900)));
            await().until(refused::hasFailed);
        }
        api.broker.apply(new MarkHostLost(new HostId("h2"), first, Duration.ofMinutes(1)));

        FakeAgent duringReboot = new FakeAgent(api, "clone");
        duringReboot.say(clone.build());

        await().until(duringReboot::hasFailed);
        assertThat(Errors.of(duringReboot.failure()).reason()).isEqualTo("HOST_HAS_AGENT");
        second.register("h2");
        assertThat(second.incarnation()).isGreaterThan(first);
    }

    @Test
    void letsAnotherAgentInAtOnceWhenTheHostIsLost() {
        HostIncarnation first = register();
        silentFor(Duration.ZERO);
        api.broker.apply(new MarkHostLost(new HostId("h2"), first, Duration.ofMinutes(1)));

        second.register("h2");

        assertThat(second.incarnation()).isGreaterThan(first);
    }

    @Test
    void turnsAnAgentAwayWhenAThirdOneWasFaster() {
        register();
        api.pingAnswer =
                CompletableFuture.completedFuture(new PingAnswer.RegisterAgain(RefusalReason.STALE_INCARNATION));

        registerSecond();

        assertThat(awaitFailure().reason()).isEqualTo("HOST_HAS_AGENT");
    }

    private HostIncarnation register() {
        agent.register("h2");
        return agent.incarnation();
    }

    private void registerSecond() {
        second.say(registration("h2", "pools/office", "another instance"));
    }

    private void silentFor(Duration time) {
        api.pingAnswer = CompletableFuture.completedFuture(new PingAnswer.SilentFor(time));
    }

    private Errors awaitFailure() {
        await().until(second::hasFailed);
        return Errors.of(second.failure());
    }
}
