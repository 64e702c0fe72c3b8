package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.forecast.Forecast;
import io.usher.core.forecast.ForecastResult;
import io.usher.core.forecast.Question;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.mapping.DecisionMapping;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.api.mapping.WhatIfMapping;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ForecastRequest;
import io.usher.proto.v1.ForecastResponse;
import io.usher.proto.v1.ForecastResponse.GrantCount;
import io.usher.proto.v1.ForecastResponse.RefusalCount;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Serves what-if questions over gRPC. A forecast needs a copy of the state and time to simulate it, so it runs on a
 * separate thread.
 */
public final class WhatIfGrpc extends WhatIfServiceGrpc.WhatIfServiceImplBase implements AutoCloseable {

    private static final int MAX_WAITING = 4;

    private final Calls calls;
    private final ThreadPoolExecutor thread;

    public WhatIfGrpc(Calls calls) {
        this.calls = calls;
        this.thread = new ThreadPoolExecutor(
                1, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(MAX_WAITING), WhatIfGrpc::thread);
        thread.allowCoreThreadTimeOut(true);
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "forecast");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void forecast(ForecastRequest request, StreamObserver<ForecastResponse> observer) {
        calls.answer(observer, call -> {
            Question question = WhatIfMapping.toQuestion(request, ClientAddress.current());
            return call.read(request.getConsistency(), WhatIfGrpc::copy)
                    .thenCompose(copied -> foresee(copied, question)
                            .thenApply(foreseen -> toProto(foreseen)
                                    .setHeader(call.header(copied))
                                    .build()));
        });
    }

    private static StateImage copy(BrokerView view) {
        StateCopies.requireRoom(view, "a forecast");
        return view.image();
    }

    private CompletionStage<ForecastResult> foresee(ReadResult<StateImage> copied, Question question) {
        try {
            return CompletableFuture.supplyAsync(() -> Forecast.of(copied.value(), question), thread)
                    .thenApply(WhatIfGrpc::possible);
        } catch (RejectedExecutionException e) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", MAX_WAITING + " forecasts wait"));
        }
    }

    private static ForecastResult possible(Forecast.Result result) {
        if (result instanceof Forecast.Impossible impossible) {
            throw ApiException.of(impossible.refusal());
        }
        return (ForecastResult) result;
    }

    private static ForecastResponse.Builder toProto(ForecastResult foreseen) {
        ForecastResponse.Builder response = ForecastResponse.newBuilder();
        foreseen.hosts().forEach(host -> response.addHosts(WhatIfMapping.toProto(host)));
        foreseen.granted()
                .forEach((rule, logons) -> response.addGranted(GrantCount.newBuilder()
                        .setRule(SessionMapping.toProto(rule))
                        .setLogons(logons)));
        foreseen.refused()
                .forEach((reason, logons) -> response.addRefused(RefusalCount.newBuilder()
                        .setReason(StatusMapping.reason(reason))
                        .setLogons(logons)));
        foreseen.decision().map(DecisionMapping::toProto).ifPresent(response::setDecision);
        return response;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
