package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.HostAccountProbe;
import io.usher.node.api.agent.LocalAgents;
import io.usher.proto.v1.Binding;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.CreateBindingRequest;
import io.usher.proto.v1.Dedication;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.UpdatePoolRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which agents a broker asks, and how much. */
class AgentQuestionsTest {

    private static final HostId HOST = new HostId("h2");
    private static final Question PASSWORD = Question.newBuilder()
            .setCheckPassword(CheckPasswordRequest.getDefaultInstance())
            .build();
    private static final Question LOGON = Question.newBuilder()
            .setPrepareLogon(PrepareLogonRequest.getDefaultInstance())
            .build();

    private final ApiFixture api = new ApiFixture().furnish();
    private final LocalAgents agents = new LocalAgents(api.calls, api.notices);
    private final FakeAgent agent = new FakeAgent(api);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aHostThatChecksNoPasswordsIsSentNone() {
        register(false);

        assertThat(hostsFor("vera")).isEmpty();
        assertThat(ask(PASSWORD).join().getOutcome()).isEqualTo(Outcome.OUTCOME_IMPOSSIBLE);
        assertThat(agent.heard).noneMatch(ConnectResponse::hasQuestion);
    }

    @Test
    void aDedicatedHostSeesOnlyThePasswordOfItsOwner() {
        register(true);
        api.pools()
                .updatePool(UpdatePoolRequest.newBuilder()
                        .setPool(Pool.newBuilder().setName("pools/office").setDedicated(Dedication.DEDICATION_USER))
                        .build());
        BindingServiceGrpc.newBlockingStub(api.channel)
                .createBinding(CreateBindingRequest.newBuilder()
                        .setBinding(Binding.newBuilder()
                                .setPool("pools/office")
                                .setHost("hosts/h2")
                                .setUser("vera"))
                        .build());

        assertThat(hostsFor("Vera")).containsExactly(HOST);
        assertThat(hostsFor("otto")).isEmpty();
    }

    @Test
    void unansweredPasswordsAreLimitedAndLeaveRoomForLogons() {
        register(true);
        List<CompletableFuture<Answer>> open =
                Stream.generate(() -> ask(PASSWORD)).limit(32).toList();

        assertThat(ask(PASSWORD).join().getOutcome()).isEqualTo(Outcome.OUTCOME_TRY_AGAIN);
        assertThat(ask(LOGON)).isNotDone();

        agent.say(ConnectRequest.newBuilder()
                .setAnswer(Answer.newBuilder().setId(2).setOutcome(Outcome.OUTCOME_DONE))
                .build());

        assertThat(open).filteredOn(CompletableFuture::isDone).containsExactly(open.get(1));
        assertThat(ask(PASSWORD)).isNotDone();
    }

    @Test
    void theTestOfADirectoryLearnsThatAUserHasNoHomeFolder() {
        register(true);

        var results = new HostAccountProbe(() -> List.of(agents)).run(api.calls.open(), "vera");
        agent.say(ConnectRequest.newBuilder()
                .setAnswer(Answer.newBuilder()
                        .setId(1)
                        .setOutcome(Outcome.OUTCOME_DONE)
                        .setPassword(CheckPasswordResponse.newBuilder().setLacksHome(true)))
                .build());

        var step = results.toCompletableFuture().join().get(0).getSteps(0);
        assertThat(step.getWarning()).isTrue();
        assertThat(step.getDetail()).contains("vera has no home folder", "mkhomedir");
    }

    private void register(boolean checksPasswords) {
        ConnectRequest.Builder message = FakeAgent.registration(HOST.value(), "pools/office", "instance").toBuilder();
        message.getRegisterBuilder()
                .setPreparesLogons(true)
                .setChecksPasswords(checksPasswords)
                .setChecksAccounts(checksPasswords);
        agent.say(message.build());
    }

    private List<HostId> hostsFor(String user) {
        return agents.find(new UserName(user)).toCompletableFuture().join().stream()
                .flatMap(pool -> pool.best().stream())
                .toList();
    }

    private CompletableFuture<Answer> ask(Question question) {
        return agents.ask(HOST, question).thenApply(Optional::orElseThrow).toCompletableFuture();
    }
}
