package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.gateway.GatewayTests;
import io.usher.node.api.gateway.PendingTests;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.replication.GroupControl;
import io.usher.proto.internal.v1.ExchangeGatewayTestsRequest;
import io.usher.proto.internal.v1.ExchangeGatewayTestsResponse;
import io.usher.proto.internal.v1.GatewayTestServiceGrpc;
import io.usher.proto.internal.v1.RunGatewayTestRequest;
import io.usher.proto.internal.v1.RunGatewayTestResponse;
import io.usher.proto.v1.GatewayTestJob;
import io.usher.proto.v1.GatewayTestOutcome;
import io.usher.proto.v1.SiteConfigTestResult;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Brings a test and its gateways together at the primary, whichever brokers they have called. */
public final class GatewayTestRelay extends GatewayTestServiceGrpc.GatewayTestServiceImplBase implements GatewayTests {
    private final Calls calls;
    private final PrimaryCalls anywhere;
    private final PrimaryCalls hereOnly;
    private final PendingTests pending = new PendingTests();

    public GatewayTestRelay(Calls calls, GroupControl control, PrimaryCalls anywhere) {
        this.calls = calls;
        this.anywhere = anywhere;
        this.hereOnly = PrimaryCalls.hereOnly(control);
    }

    @Override
    public CompletionStage<List<SiteConfigTestResult>> run(Call call, GatewayTestJob test, List<String> gateways) {
        RunGatewayTestRequest request = RunGatewayTestRequest.newBuilder()
                .setTest(test)
                .addAllGateways(gateways)
                .build();
        return runAt(anywhere, call, request).thenApply(RunGatewayTestResponse::getResultsList);
    }

    @Override
    public void runGatewayTest(RunGatewayTestRequest request, StreamObserver<RunGatewayTestResponse> observer) {
        calls.answer(observer, call -> runAt(hereOnly, call, request));
    }

    private CompletionStage<RunGatewayTestResponse> runAt(
            PrimaryCalls primary, Call call, RunGatewayTestRequest request) {
        return primary.serve(
                call,
                GatewayTestServiceGrpc.getRunGatewayTestMethod(),
                request,
                control -> pending.run(call, request.getTest(), request.getGatewaysList())
                        .thenApply(results -> RunGatewayTestResponse.newBuilder()
                                .addAllResults(results)
                                .build()));
    }

    @Override
    public CompletionStage<List<GatewayTestJob>> exchange(
            Call call, String gateway, List<GatewayTestOutcome> outcomes) {
        ExchangeGatewayTestsRequest request = ExchangeGatewayTestsRequest.newBuilder()
                .setGateway(gateway)
                .addAllOutcomes(outcomes)
                .build();
        return exchangeAt(anywhere, call, request).thenApply(ExchangeGatewayTestsResponse::getTestsList);
    }

    @Override
    public void exchangeGatewayTests(
            ExchangeGatewayTestsRequest request, StreamObserver<ExchangeGatewayTestsResponse> observer) {
        calls.answer(observer, call -> exchangeAt(hereOnly, call, request));
    }

    private CompletionStage<ExchangeGatewayTestsResponse> exchangeAt(
            PrimaryCalls primary, Call call, ExchangeGatewayTestsRequest request) {
        return primary.serve(
                call,
                GatewayTestServiceGrpc.getExchangeGatewayTestsMethod(),
                request,
                control -> pending.exchange(call, request.getGateway(), request.getOutcomesList())
                        .thenApply(tests -> ExchangeGatewayTestsResponse.newBuilder()
                                .addAllTests(tests)
                                .build()));
    }
}
