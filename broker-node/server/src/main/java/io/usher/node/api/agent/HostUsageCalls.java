package io.usher.node.api.agent;

import io.usher.core.command.EndJobs;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.EndJobsRequest;
import io.usher.proto.v1.EndJobsResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetHostUsageRequest;
import io.usher.proto.v1.GetHostUsageResponse;
import io.usher.proto.v1.UsersQuestion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Asks an agent what the users of its host use, and has it end their detached jobs. */
final class HostUsageCalls {

    private static final Question USAGE = Question.newBuilder()
            .setUsers(UsersQuestion.newBuilder().setUsage(true))
            .build();

    private HostUsageCalls() {}

    static CompletionStage<GetHostUsageResponse> usage(
            Call call, List<BrokerAgents> brokers, GetHostUsageRequest request) {
        HostId id = new FieldChecks().required("name", () -> Names.host(request.getName()));
        return ask(call, brokers, id, USAGE)
                .thenApply(answer -> GetHostUsageResponse.newBuilder()
                        .setUsage(answer.getUsers().getUsage())
                        .setProblem(answer.getFailure())
                        .build());
    }

    /** No job is ended before the request is in the audit log. */
    static CompletionStage<EndJobsResponse> endJobs(Call call, List<BrokerAgents> brokers, EndJobsRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<HostId> host = checks.check("name", () -> Names.host(request.getName()));
        Supplier<UserName> user = checks.check("user", () -> new UserName(request.getUser()));
        EndJobs command = checks.result(() -> new EndJobs(host.get(), user.get()));
        Question question = Question.newBuilder()
                .setUsers(UsersQuestion.newBuilder().setEndJobs(request.getUser()))
                .build();
        return call.submit(command, request.getRequestId()).thenCompose(committed -> {
            EndJobsResponse response = EndJobsResponse.newBuilder()
                    .setHeader(call.header(committed))
                    .build();
            if (request.getValidateOnly()) {
                return CompletableFuture.completedFuture(response);
            }
            return ask(call, brokers, command.host(), question).thenApply(answer -> {
                if (!AgentSearch.isFinal(answer)) {
                    throw LogonGrpc.unavailable("host " + command.host(), answer.getFailure());
                }
                if (answer.getOutcome() != Answer.Outcome.OUTCOME_DONE) {
                    throw ApiException.of(
                            ErrorReason.ERROR_REASON_CANNOT_END_JOBS,
                            new Detail("host", command.host().value()),
                            new Detail("detail", answer.getFailure()));
                }
                return response;
            });
        });
    }

    private static CompletionStage<Answer> ask(Call call, List<BrokerAgents> brokers, HostId id, Question question) {
        return call.read(Freshness.LINEARIZABLE, view -> view.host(id)).thenCompose(found -> {
            Host host = found.value()
                    .orElseThrow(() ->
                            ApiException.of(ErrorReason.ERROR_REASON_HOST_NOT_FOUND, new Detail("host", id.value())));
            boolean isAgentless = host.settings().agentlessAddress().isPresent();
            if (isAgentless || !host.isUp()) {
                return CompletableFuture.completedFuture(OpenQuestions.failure(
                        Answer.Outcome.OUTCOME_IMPOSSIBLE, isAgentless ? "it has no agent" : "it is not up"));
            }
            return AgentSearch.ask(brokers, id, question, call.deadline());
        });
    }
}
