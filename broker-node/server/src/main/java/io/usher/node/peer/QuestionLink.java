package io.usher.node.peer;

import com.google.protobuf.util.Durations;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.replication.Peer;
import io.usher.node.wire.CallFailures;
import io.usher.proto.internal.v1.AskAgentRequest;
import io.usher.proto.internal.v1.AskAgentResponse;
import io.usher.proto.internal.v1.FindPasswordHostsRequest;
import io.usher.proto.internal.v1.FindPasswordHostsResponse;
import io.usher.proto.internal.v1.QuestionServiceGrpc;
import io.usher.proto.internal.v1.QuestionServiceGrpc.QuestionServiceFutureStub;
import io.usher.proto.internal.v1.SurveyAgentsRequest;
import io.usher.proto.internal.v1.SurveyAgentsResponse;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agents of another broker. A broker that is down, or too old to know the calls, has no agents that could be asked.
 * Thread-safe.
 */
public record QuestionLink(Peer broker, PeerChannels channels) implements BrokerAgents {

    private static final Logger LOG = LoggerFactory.getLogger(QuestionLink.class);
    /** Allowance for the round trip. */
    private static final Duration WAY = Duration.ofSeconds(1);

    @Override
    public CompletionStage<List<PasswordHosts>> find(UserName user) {
        FindPasswordHostsRequest request =
                FindPasswordHostsRequest.newBuilder().setUser(user.value()).build();
        return GrpcPeerLink.shared(() -> stub(WAY).findPasswordHosts(request))
                .exceptionally(failure -> instead(failure, FindPasswordHostsResponse.getDefaultInstance()))
                .thenApply(found -> found.getPoolsList().stream()
                        .map(pool -> new PasswordHosts(
                                new PoolId(pool.getPool()),
                                pool.getHosts(),
                                pool.getConnected(),
                                Stream.concat(Stream.of(pool.getHost()), pool.getFurtherHostsList().stream())
                                        .filter(id -> !id.isEmpty())
                                        .map(HostId::new)
                                        .toList()))
                        .toList());
    }

    @Override
    public CompletionStage<Optional<Answer>> ask(HostId host, Question question) {
        AskAgentRequest request = AskAgentRequest.newBuilder()
                .setHost(host.value())
                .setQuestion(question)
                .build();
        return GrpcPeerLink.shared(
                        () -> stub(BrokerAgents.timeLimit(question).plus(WAY)).askAgent(request))
                .exceptionally(failure -> instead(failure, AskAgentResponse.getDefaultInstance()))
                .thenApply(response -> response.hasAnswer() ? Optional.of(response.getAnswer()) : Optional.empty());
    }

    @Override
    public CompletionStage<List<SurveyReply>> survey(
            List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
        SurveyAgentsRequest request = SurveyAgentsRequest.newBuilder()
                .addAllHosts(hosts.stream().map(HostId::value).toList())
                .setQuestion(question)
                .setTimeout(Durations.fromNanos(timeout.toNanos()))
                .build();
        return GrpcPeerLink.shared(() -> stub(timeout.plus(WAY)).surveyAgents(request))
                .exceptionally(failure -> instead(failure, SurveyAgentsResponse.getDefaultInstance()))
                .thenApply(response -> response.getRepliesList().stream()
                        .map(reply -> new SurveyReply(
                                new HostId(reply.getHost()),
                                reply.hasAnswer() ? Optional.of(reply.getAnswer()) : Optional.empty(),
                                reply.getSessionHelperProblem()))
                        .toList());
    }

    private QuestionServiceFutureStub stub(Duration time) {
        return QuestionServiceGrpc.newFutureStub(channels.channel(broker))
                .withDeadlineAfter(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private <T> T instead(Throwable failure, T nothing) {
        LOG.debug("the agents of broker {} were not asked: {}", broker.id(), CallFailures.plainText(failure));
        return nothing;
    }
}
