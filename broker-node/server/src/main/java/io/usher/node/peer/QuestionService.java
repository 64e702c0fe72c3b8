package io.usher.node.peer;

import com.google.protobuf.util.Durations;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.BrokerAgents.PasswordHosts;
import io.usher.node.api.agent.BrokerAgents.SurveyReply;
import io.usher.proto.internal.v1.AskAgentRequest;
import io.usher.proto.internal.v1.AskAgentResponse;
import io.usher.proto.internal.v1.FindPasswordHostsRequest;
import io.usher.proto.internal.v1.FindPasswordHostsResponse;
import io.usher.proto.internal.v1.QuestionServiceGrpc;
import io.usher.proto.internal.v1.SurveyAgentsRequest;
import io.usher.proto.internal.v1.SurveyAgentsResponse;
import java.time.Duration;

/** Lets other brokers send requests to the agents connected to this one. */
public final class QuestionService extends QuestionServiceGrpc.QuestionServiceImplBase {

    private final BrokerAgents agents;

    public QuestionService(BrokerAgents agents) {
        this.agents = agents;
    }

    @Override
    public void findPasswordHosts(
            FindPasswordHostsRequest request, StreamObserver<FindPasswordHostsResponse> observer) {
        agents.find(new UserName(request.getUser()))
                .thenApply(pools -> FindPasswordHostsResponse.newBuilder()
                        .addAllPools(
                                pools.stream().map(QuestionService::toProto).toList())
                        .build())
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    private static FindPasswordHostsResponse.Pool toProto(PasswordHosts found) {
        return FindPasswordHostsResponse.Pool.newBuilder()
                .setPool(found.pool().value())
                .setHosts(found.hosts())
                .setConnected(found.connected())
                .setHost(found.best().stream().map(HostId::value).findFirst().orElse(""))
                .addAllFurtherHosts(
                        found.best().stream().skip(1).map(HostId::value).toList())
                .build();
    }

    @Override
    public void askAgent(AskAgentRequest request, StreamObserver<AskAgentResponse> observer) {
        agents.ask(new HostId(request.getHost()), request.getQuestion())
                .thenApply(answer -> answer.map(agentAnswer -> AskAgentResponse.newBuilder()
                                .setAnswer(agentAnswer)
                                .build())
                        .orElse(AskAgentResponse.getDefaultInstance()))
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    @Override
    public void surveyAgents(SurveyAgentsRequest request, StreamObserver<SurveyAgentsResponse> observer) {
        agents.survey(
                        request.getHostsList().stream().map(HostId::new).toList(),
                        request.getQuestion(),
                        Duration.ofNanos(Durations.toNanos(request.getTimeout())))
                .thenApply(replies -> SurveyAgentsResponse.newBuilder()
                        .addAllReplies(
                                replies.stream().map(QuestionService::toReply).toList())
                        .build())
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    private static SurveyAgentsResponse.Reply toReply(SurveyReply found) {
        SurveyAgentsResponse.Reply.Builder reply = SurveyAgentsResponse.Reply.newBuilder()
                .setHost(found.host().value())
                .setSessionHelperProblem(found.helperProblem());
        found.answer().ifPresent(reply::setAnswer);
        return reply.build();
    }
}
