package io.usher.node.api;

import com.google.common.primitives.Ints;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.LogonsControlled;
import io.usher.core.command.Answer.PoolAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.ControlPoolLogons;
import io.usher.core.command.CreatePool;
import io.usher.core.command.DeletePool;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.ResumePool;
import io.usher.core.command.UpdatePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.HourlyUse;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.call.Update;
import io.usher.node.api.counts.PoolCounts;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.PoolMapping;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.power.PowerCalls;
import io.usher.node.api.power.TemplateChecks;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.CheckTemplateRequest;
import io.usher.proto.v1.CheckTemplateResponse;
import io.usher.proto.v1.ControlPoolLogonsRequest;
import io.usher.proto.v1.ControlPoolLogonsResponse;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreatePoolResponse;
import io.usher.proto.v1.DeletePoolRequest;
import io.usher.proto.v1.DeletePoolResponse;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.ListPoolUsageRequest;
import io.usher.proto.v1.ListPoolUsageResponse;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ResumePoolRequest;
import io.usher.proto.v1.ResumePoolResponse;
import io.usher.proto.v1.UpdatePoolRequest;
import io.usher.proto.v1.UpdatePoolResponse;
import io.usher.proto.v1.UsageHour;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the gRPC service for pools. */
public final class PoolGrpc extends PoolServiceGrpc.PoolServiceImplBase {

    private final Calls calls;
    private final TemplateChecks templates;

    public PoolGrpc(Calls calls) {
        this.calls = calls;
        this.templates = new TemplateChecks(calls);
    }

    @Override
    public void createPool(CreatePoolRequest request, StreamObserver<CreatePoolResponse> observer) {
        calls.answer(request, observer, call -> {
            CreatePool valid = PoolMapping.toCommand(request);
            FieldChecks checks = new FieldChecks();
            PowerCalls.checkDriver(checks, request.getPool(), calls);
            CreatePool command = checks.result(() -> valid);
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> CreatePoolResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setPool(PoolMapping.toProto(((PoolAnswer) committed.reply()).pool()))
                            .build());
        });
    }

    @Override
    public void getPool(GetPoolRequest request, StreamObserver<GetPoolResponse> observer) {
        calls.answer(observer, call -> {
            PoolId id = new FieldChecks().required("name", () -> Names.pool(request.getName()));
            return call.read(request.getConsistency(), view -> view.pool(id).map(pool -> PoolCounts.of(pool, view)))
                    .thenApply(found -> GetPoolResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setPool(
                                    PoolMapping.toProto(found.value().orElseThrow(() -> ApiException.of(notFound(id)))))
                            .build());
        });
    }

    @Override
    public void listPoolUsage(ListPoolUsageRequest request, StreamObserver<ListPoolUsageResponse> observer) {
        calls.answer(observer, call -> {
            Optional<PoolId> pool =
                    new FieldChecks().required("pool", () -> Names.optional(request.getPool(), Names::pool));
            return call.read(
                            request.getConsistency(),
                            view -> Optional.of(view.usage(pool))
                                    .filter(history -> pool.isEmpty()
                                            || view.pool(pool.get()).isPresent()))
                    .thenApply(found -> {
                        UsageHistory history =
                                found.value().orElseThrow(() -> ApiException.of(notFound(pool.orElseThrow())));
                        // Log time stands still in a quiet site.
                        LogTime now = found.time().max(calls.logTime());
                        return ListPoolUsageResponse.newBuilder()
                                .setHeader(call.header(found))
                                .addAllHours(history.until(now).stream()
                                        .map(PoolGrpc::toProto)
                                        .toList())
                                .build();
                    });
        });
    }

    private static UsageHour toProto(HourlyUse use) {
        return UsageHour.newBuilder()
                .setStartTime(Times.of(new LogTime(use.hour() * HourlyUse.HOUR_MILLIS)))
                .setPeakSessions(Ints.saturatedCast(use.peak().sessions()))
                .setSeats(Ints.saturatedCast(use.peak().seats()))
                .build();
    }

    @Override
    public void listPools(ListPoolsRequest request, StreamObserver<ListPoolsResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListPools");
            CompletionStage<ReadResult<Listing<PoolCounts>>> listed = call.read(
                    request.getConsistency(),
                    view -> Listing.of(page, view.pools(), pool -> pool.id().value(), pool -> true)
                            .map(pool -> PoolCounts.of(pool, view)));
            return listed.thenApply(found -> ListPoolsResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllPools(found.value().map(PoolMapping::toProto).objects())
                    .setNextPageToken(found.value().nextToken(page))
                    .build());
        });
    }

    @Override
    public void updatePool(UpdatePoolRequest request, StreamObserver<UpdatePoolResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<PoolId> id =
                    checks.check("pool.name", () -> Names.pool(request.getPool().getName()));
            Supplier<Update.Request<Pool>> requested =
                    Update.Request.of(checks, request.getPool(), request.getUpdateMask());
            if (checks.passed() && requested.get().mask().names("template")) {
                PowerCalls.checkDriver(checks, request.getPool(), calls);
            }
            return checks.result(
                            () -> Update.run(call, new PoolKind(id.get()), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdatePoolResponse.newBuilder()
                            .setHeader(updated.header())
                            .setPool(updated.object())
                            .build());
        });
    }

    @Override
    public void controlPoolLogons(
            ControlPoolLogonsRequest request, StreamObserver<ControlPoolLogonsResponse> observer) {
        calls.answer(request, observer, call -> {
            ControlPoolLogons command = PoolMapping.toCommand(request);
            return call.submit(command, request.getRequestId())
                    .thenCompose(committed -> call.read(Freshness.STALE, view -> AffectedUsers.in(command.pool(), view))
                            .thenApply(affected -> ControlPoolLogonsResponse.newBuilder()
                                    .setHeader(call.header(committed))
                                    .setChangedHostCount(((LogonsControlled) committed.reply()).hosts())
                                    .setUserCount(affected.value().users())
                                    .build()));
        });
    }

    @Override
    public void checkTemplate(CheckTemplateRequest request, StreamObserver<CheckTemplateResponse> observer) {
        calls.answer(observer, call -> templates.check(call, request));
    }

    @Override
    public void resumePool(ResumePoolRequest request, StreamObserver<ResumePoolResponse> observer) {
        calls.answer(request, observer, call -> {
            PoolId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("name", () -> Names.pool(request.getName()));
            return call.submit(new ResumePool(id), request.getRequestId())
                    .thenApply(committed -> ResumePoolResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setPool(PoolMapping.toProto(((PoolAnswer) committed.reply()).pool()))
                            .build());
        });
    }

    @Override
    public void deletePool(DeletePoolRequest request, StreamObserver<DeletePoolResponse> observer) {
        calls.answer(request, observer, call -> {
            PoolId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("name", () -> Names.pool(request.getName()));
            return call.submit(new DeletePool(id), request.getRequestId())
                    .thenApply(committed -> DeletePoolResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    private static Refusal notFound(PoolId id) {
        return Refusal.of(RefusalReason.POOL_NOT_FOUND, "pool", id);
    }

    private record PoolKind(PoolId id) implements Update.Kind<Pool> {

        @Override
        public Optional<Update.Versioned<Pool>> find(BrokerView view) {
            return view.pool(id).map(pool -> new Update.Versioned<>(PoolMapping.toProto(pool), pool.changed()));
        }

        @Override
        public Refusal notFound() {
            return PoolGrpc.notFound(id);
        }

        @Override
        public Command replace(Pool contents, LogPosition expected) {
            FieldChecks checks = new FieldChecks();
            Supplier<PoolMapping.Contents> read = PoolMapping.contents(checks, contents);
            return checks.result(() -> new UpdatePool(
                    id,
                    Optional.of(expected),
                    read.get().description(),
                    read.get().settings()));
        }

        @Override
        public Optional<Pool> answered(Answer answer) {
            return answer instanceof PoolAnswer pool && pool.pool().id().equals(id)
                    ? Optional.of(PoolMapping.toProto(pool.pool()))
                    : Optional.empty();
        }
    }
}
