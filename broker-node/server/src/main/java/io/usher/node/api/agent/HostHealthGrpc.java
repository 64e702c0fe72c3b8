package io.usher.node.api.agent;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.health.LogonReports;
import io.usher.node.api.mapping.HealthMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.CheckHostRequest;
import io.usher.proto.v1.CheckHostResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.EndJobsRequest;
import io.usher.proto.v1.EndJobsResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetHostUsageRequest;
import io.usher.proto.v1.GetHostUsageResponse;
import io.usher.proto.v1.HostCheckResult;
import io.usher.proto.v1.HostCheckResult.Step;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.ReportLogonResponse;
import java.util.List;
import java.util.function.Supplier;

/** Takes reports about logons, and has agents check and measure their hosts. */
public final class HostHealthGrpc extends HostHealthServiceGrpc.HostHealthServiceImplBase {

    private static final Question CHECK =
            Question.newBuilder().setCheckHost(true).build();

    private final Calls calls;
    private final Supplier<List<BrokerAgents>> brokers;

    /** @param brokers all brokers of the site at present, including this one */
    public HostHealthGrpc(Calls calls, Supplier<List<BrokerAgents>> brokers) {
        this.calls = calls;
        this.brokers = brokers;
    }

    @Override
    public void reportLogon(ReportLogonRequest request, StreamObserver<ReportLogonResponse> observer) {
        Caller caller = Caller.current();
        calls.answer(
                observer, call -> LogonReports.take(call, calls.quotas(), caller, HealthMapping.toCommand(request)));
    }

    @Override
    public void checkHost(CheckHostRequest request, StreamObserver<CheckHostResponse> observer) {
        calls.answer(observer, call -> {
            HostId id = new FieldChecks().required("name", () -> Names.host(request.getName()));
            return call.read(Freshness.LINEARIZABLE, view -> view.host(id)).thenCompose(found -> {
                Host host = found.value()
                        .orElseThrow(() -> ApiException.of(
                                ErrorReason.ERROR_REASON_HOST_NOT_FOUND, new Detail("host", id.value())));
                return AgentSearch.ask(brokers.get(), id, CHECK, call.deadline())
                        .thenApply(answer -> response(host, answer));
            });
        });
    }

    @Override
    public void getHostUsage(GetHostUsageRequest request, StreamObserver<GetHostUsageResponse> observer) {
        calls.answer(observer, call -> HostUsageCalls.usage(call, brokers.get(), request));
    }

    @Override
    public void endJobs(EndJobsRequest request, StreamObserver<EndJobsResponse> observer) {
        calls.answer(request, observer, call -> HostUsageCalls.endJobs(call, brokers.get(), request));
    }

    private static CheckHostResponse response(Host host, Answer answer) {
        HostCheckResult.Builder result = HostCheckResult.newBuilder();
        if (answer.getOutcome() != Answer.Outcome.OUTCOME_DONE) {
            result.addSteps(withoutAnswer(answer));
        }
        for (Step step : answer.getHostCheck().getStepsList()) {
            result.addSteps(
                    step.getResult() == Step.Result.RESULT_FAILED
                            ? step.toBuilder()
                                    .setRemedy(HealthMapping.remedy(step.getCause(), host))
                                    .build()
                            : step);
        }
        // The agent cannot know that gateways fail to reach it.
        host.health().problems().stream()
                .filter(problem -> problem.cause().isEjection())
                .map(problem -> HealthMapping.toProto(problem, host))
                .forEach(problem -> result.addSteps(Step.newBuilder()
                        .setName("logons")
                        .setResult(Step.Result.RESULT_FAILED)
                        .setCause(problem.getCause())
                        .setDetail(problem.getDetail())
                        .setRemedy(problem.getRemedy())));
        return CheckHostResponse.newBuilder().setResult(result).build();
    }

    private static Step.Builder withoutAnswer(Answer answer) {
        Step.Builder step = Step.newBuilder().setName("agent").setDetail(answer.getFailure());
        return answer.getOutcome() == Answer.Outcome.OUTCOME_IMPOSSIBLE
                ? step.setResult(Step.Result.RESULT_WARNING)
                : step.setResult(Step.Result.RESULT_FAILED)
                        .setRemedy("check that the machine runs, and 'systemctl status usher-agent' on it");
    }
}
