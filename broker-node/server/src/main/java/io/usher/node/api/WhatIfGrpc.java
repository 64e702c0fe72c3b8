package io.usher.node.api;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.forecast.Forecast;
import io.usher.core.forecast.ForecastResult;
import io.usher.core.forecast.Question;
import io.usher.core.forecast.WeekForecast;
import io.usher.core.forecast.WeekQuestion;
import io.usher.core.forecast.WeekResult;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.call.CallWorker;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.DecisionMapping;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.api.mapping.TimeZones;
import io.usher.node.api.mapping.WhatIfMapping;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.ForecastRequest;
import io.usher.proto.v1.ForecastResponse;
import io.usher.proto.v1.ForecastResponse.GrantCount;
import io.usher.proto.v1.ForecastResponse.RefusalCount;
import io.usher.proto.v1.ForecastWeekRequest;
import io.usher.proto.v1.ForecastWeekResponse;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.time.Duration;
import java.util.List;

/**
 * Serves what-if questions over gRPC. A forecast needs a copy of the state and time to simulate it, so it runs on a
 * separate thread.
 */
public final class WhatIfGrpc extends WhatIfServiceGrpc.WhatIfServiceImplBase implements AutoCloseable {

    private static final int MAX_WAITING = 4;

    private final Calls calls;
    private final CallWorker forecasts = new CallWorker("forecast", MAX_WAITING);

    /** Separate, so that the help desk's simulated logon does not wait for a week. */
    private final CallWorker weeks = new CallWorker("weekly forecast", MAX_WAITING);

    public WhatIfGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void forecast(ForecastRequest request, StreamObserver<ForecastResponse> observer) {
        calls.answer(observer, call -> {
            Context context = Context.current();
            Question question = WhatIfMapping.toQuestion(request, ClientAddress.current());
            return call.read(request.getConsistency(), WhatIfGrpc::copy)
                    .thenCompose(copied -> forecasts
                            .submit(
                                    context,
                                    checkpoint -> possible(Forecast.of(
                                            copied.value(),
                                            question,
                                            TimeZones.offsets(
                                                    call.ruleZones(),
                                                    copied.value().now()))))
                            .thenApply(foreseen -> toProto(foreseen)
                                    .setHeader(call.header(copied))
                                    .build()));
        });
    }

    @Override
    public void forecastWeek(ForecastWeekRequest request, StreamObserver<ForecastWeekResponse> observer) {
        calls.answer(observer, call -> {
            Context context = Context.current();
            PoolId id = WhatIfMapping.pool(request);
            return call.read(request.getConsistency(), view -> WhatIfMapping.toQuestion(request, pool(view, id), view))
                    .thenCompose(question -> weeks.submit(context, checkpoint -> simulate(question.value(), checkpoint))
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

    /** The error for too large a pool is one that clients do not retry on the next broker. */
    private List<WeekResult> simulate(WeekQuestion question, Runnable checkpoint) {
        Duration limit = calls.settings().longestDeadline();
        Deadline deadline = Deadline.after(limit);
        return WeekForecast.of(question, () -> {
            checkpoint.run();
            if (deadline.isOver()) {
                throw InvalidFieldsException.of(
                        "pool",
                        "cannot be simulated within " + limit.toSeconds()
                                + " s; use fewer hosts or users, or raise the brokers' limits.longest-deadline");
            }
        });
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
        forecasts.close();
        weeks.close();
    }
}
