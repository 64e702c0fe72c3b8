package io.usher.node.api.agent;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.node.api.call.Call;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.GetScreenLockResponse;
import io.usher.proto.v1.UsersQuestion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Asks a host when a session was last locked. The host answers with an age, so its own clock may be wrong. */
final class ScreenLockQuery {
    private static final GetScreenLockResponse NO_LOCK = GetScreenLockResponse.getDefaultInstance();

    private ScreenLockQuery() {}

    static CompletionStage<GetScreenLockResponse> run(
            Call call, List<BrokerAgents> brokers, SessionId id, Supplier<LogTime> now) {
        Question question = Question.newBuilder()
                .setUsers(UsersQuestion.newBuilder().setScreenLock(Names.of(id)))
                .build();
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> view.session(id)
                                .filter(session -> session.state() != SessionState.ENDED)
                                .flatMap(session -> view.host(session.host()))
                                .filter(host ->
                                        host.settings().agentlessAddress().isEmpty()))
                .thenCompose(found -> found.value()
                        .map(host -> AgentSearch.ask(brokers, host.id(), question, call.deadline())
                                .thenApply(answer -> response(host.id(), answer, now.get())))
                        .orElseGet(() -> CompletableFuture.completedFuture(NO_LOCK)));
    }

    private static GetScreenLockResponse response(HostId host, Answer answer, LogTime now) {
        if (!AgentSearch.isFinal(answer)) {
            throw LogonGrpc.unavailable("host " + host, answer.getFailure());
        }
        if (!answer.getUsers().hasLockAge()
                || !Durations.isValid(answer.getUsers().getLockAge())) {
            return NO_LOCK;
        }
        long age = Math.clamp(Durations.toMillis(answer.getUsers().getLockAge()), 0, now.epochMillis());
        return GetScreenLockResponse.newBuilder()
                .setLockTime(Timestamps.fromMillis(now.epochMillis() - age))
                .build();
    }
}
