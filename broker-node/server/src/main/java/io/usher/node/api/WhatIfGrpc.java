package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RefusalReason;
import io.usher.core.forecast.Forecast;
import io.usher.core.forecast.ForecastResult;
import io.usher.core.forecast.Question;
import io.usher.core.forecast.WeekForecast;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.mapping.DecisionMapping;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.api.mapping.WhatIfMapping;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ForecastRequest;
import io.usher.proto.v1.ForecastResponse;
import io.usher.proto.v1.ForecastResponse.GrantCount;
import io.usher.proto.v1.ForecastResponse.RefusalCount;
import io.usher.proto.v1.ForecastWeekRequest;
import io.usher.proto.v1.ForecastWeekResponse;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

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
                    .thenCompose(copied -> later(() -> possible(Forecast.of(copied.value(), question)))
                            .thenApply(foreseen -> toProto(foreseen)
                                    .setHeader(call.header(copied))
                                    .build()));
        });
    }

    @Override
    public void forecastWeek(ForecastWeekRequest request, StreamObserver<ForecastWeekResponse> observer) {
        calls.answer(observer, call -> {
            PoolId id = WhatIfMapping.pool(request);
            return call.read(request.getConsistency(), view -> WhatIfMapping.toQuestion(request, pool(view, id), view))
                    .thenCompose(question -> later(() -> WeekForecast.of(question.value()))
                            .thenApply(results -> ForecastWeekResponse.newBuilder()
                                    .setHeader(call.header(question))
                                    .addAllResults(results.stream()
                                            .map(WhatIfMapping::toProto)
                                            .toList())
                                    .build()));
        });
    }

    private static Pool pool(BrokerView view, PoolId id) {
        return view.pool(id).orElseThrow(() -> ApiException.of(Refusal.of(RefusalReason.POOL_NOT_FOUND, "pool", id)));
    }

    private static StateImage copy(BrokerView view) {
        StateCopies.requireRoom(view, "a forecast");
        return view.image();
    }

    private <T> CompletionStage<T> later(Supplier<T> simulation) {
        try {
            return CompletableFuture.supplyAsync(simulation, thread);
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
