package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.ScheduleAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.DeleteSchedule;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateSchedule;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.call.Update;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.ScheduleMapping;
import io.usher.node.api.mapping.ScheduleOutlook;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.CreateScheduleRequest;
import io.usher.proto.v1.CreateScheduleResponse;
import io.usher.proto.v1.DeleteScheduleRequest;
import io.usher.proto.v1.DeleteScheduleResponse;
import io.usher.proto.v1.GetScheduleRequest;
import io.usher.proto.v1.GetScheduleResponse;
import io.usher.proto.v1.ListSchedulesRequest;
import io.usher.proto.v1.ListSchedulesResponse;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.UpdateScheduleRequest;
import io.usher.proto.v1.UpdateScheduleResponse;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the gRPC service for maintenance windows. */
public final class ScheduleGrpc extends ScheduleServiceGrpc.ScheduleServiceImplBase {

    private final Calls calls;

    public ScheduleGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void createSchedule(CreateScheduleRequest request, StreamObserver<CreateScheduleResponse> observer) {
        calls.answer(request, observer, call -> {
            CreateSchedule command = ScheduleMapping.toCommand(request);
            RequestId id = Call.requestId(request.getRequestId());
            return call.read(Freshness.LINEARIZABLE, view -> Before.of(view, command, id))
                    .thenCompose(before -> {
                        if (!before.value().isRepeated() && !request.getAcceptUnworkable()) {
                            requireWorkable(
                                    command.settings(), before.value().outlook().minOpenHosts());
                        }
                        return call.submit(command, id)
                                .thenApply(Call::accepted)
                                .thenApply(committed -> CreateScheduleResponse.newBuilder()
                                        .setHeader(call.header(committed))
                                        .setSchedule(before.value()
                                                .outlook()
                                                .ofNew(((ScheduleAnswer) committed.reply()).schedule()))
                                        .build());
                    });
        });
    }

    /**
     * What is known before a schedule is created.
     *
     * @param isRepeated whether the request was answered before; a retry gets the same answer
     */
    private record Before(ScheduleOutlook outlook, boolean isRepeated) {

        static Before of(BrokerView view, CreateSchedule command, RequestId request) {
            return new Before(
                    ScheduleGrpc.outlook(view, command.settings().pool()),
                    view.answer(request).isPresent());
        }
    }

    private static ScheduleOutlook outlook(BrokerView view, PoolId pool) {
        int minimum =
                view.pool(pool).map(found -> found.settings().minOpenHosts()).orElse(0);
        long open = minimum == 0
                ? 0
                : view.hostsOf(pool).stream().filter(Host::isOpen).count();
        return new ScheduleOutlook(view.now(), minimum, (int) open);
    }

    /** Refuses a schedule that may close no hosts: its users would be notified of a closure that does not happen. */
    private static void requireWorkable(ScheduleSettings settings, int minOpenHosts) {
        if (settings.closesMoreThanAllowed(minOpenHosts)) {
            throw ApiException.of(Refusal.of(
                    RefusalReason.TOO_FEW_OPEN_HOSTS, "pool", settings.pool(), "expected", minOpenHosts, "found", 0));
        }
    }

    @Override
    public void getSchedule(GetScheduleRequest request, StreamObserver<GetScheduleResponse> observer) {
        calls.answer(observer, call -> {
            ScheduleId id = new FieldChecks().required("name", () -> Names.schedule(request.getName()));
            return call.read(request.getConsistency(), view -> view.schedule(id).map(found -> withOutlook(view, found)))
                    .thenApply(found -> GetScheduleResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setSchedule(found.value()
                                    .orElseThrow(() -> ApiException.of(
                                            Refusal.of(RefusalReason.SCHEDULE_NOT_FOUND, "schedule", id)))
                                    .get())
                            .build());
        });
    }

    @Override
    public void listSchedules(ListSchedulesRequest request, StreamObserver<ListSchedulesResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListSchedules");
            CompletionStage<ReadResult<Listing<Supplier<io.usher.proto.v1.Schedule>>>> listed = call.read(
                    request.getConsistency(),
                    view -> Listing.of(
                                    page,
                                    view.schedules(),
                                    schedule -> schedule.id().value(),
                                    schedule -> true)
                            .map(schedule -> withOutlook(view, schedule)));
            return listed.thenApply(found -> ListSchedulesResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllSchedules(found.value().map(Supplier::get).objects())
                    .setNextPageToken(found.value().nextToken(page))
                    .build());
        });
    }

    /** Computed after the read lock was released, since calendar computations take time. */
    private static Supplier<io.usher.proto.v1.Schedule> withOutlook(BrokerView view, Schedule schedule) {
        ScheduleOutlook outlook = outlook(view, schedule.settings().pool());
        return () -> outlook.of(schedule);
    }

    @Override
    public void updateSchedule(UpdateScheduleRequest request, StreamObserver<UpdateScheduleResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<ScheduleId> id = checks.check(
                    "schedule.name", () -> Names.schedule(request.getSchedule().getName()));
            Supplier<Update.Request<io.usher.proto.v1.Schedule>> requested =
                    Update.Request.of(checks, request.getSchedule(), request.getUpdateMask());
            return checks.result(() -> Update.run(
                            call, new ScheduleKind(id.get(), request), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdateScheduleResponse.newBuilder()
                            .setHeader(updated.header())
                            .setSchedule(updated.object())
                            .build());
        });
    }

    /** Reads and writes the schedules of one request. */
    private static final class ScheduleKind implements Update.Kind<io.usher.proto.v1.Schedule> {
        private final ScheduleId id;
        private final UpdateScheduleRequest request;
        /** The pool of the schedule, as last read from the state. */
        private volatile ScheduleOutlook outlook = new ScheduleOutlook(LogTime.ZERO, 0, 0);

        ScheduleKind(ScheduleId id, UpdateScheduleRequest request) {
            this.id = id;
            this.request = request;
        }

        @Override
        public Optional<Update.Versioned<io.usher.proto.v1.Schedule>> find(BrokerView view) {
            Optional<Schedule> found = view.schedule(id);
            found.ifPresent(schedule -> outlook = ScheduleGrpc.outlook(
                    view, newPool().orElse(schedule.settings().pool())));
            return found.map(schedule -> new Update.Versioned<>(ScheduleMapping.toProto(schedule), schedule.created()));
        }

        /** An invalid name is refused when the settings are read as a whole. */
        private Optional<PoolId> newPool() {
            try {
                return Names.optional(request.getSchedule().getPool(), Names::pool);
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        @Override
        public Refusal notFound() {
            return Refusal.of(RefusalReason.SCHEDULE_NOT_FOUND, "schedule", id);
        }

        @Override
        public Command replace(io.usher.proto.v1.Schedule contents, LogPosition expected) {
            UpdateSchedule command = command(contents, expected, request.getAcceptUnworkable());
            if (!request.getAcceptUnworkable()) {
                requireWorkable(command.settings(), outlook.minOpenHosts());
            }
            return command;
        }

        @Override
        public Command asWanted(io.usher.proto.v1.Schedule contents) {
            return command(contents, LogPosition.NONE, true);
        }

        private UpdateSchedule command(
                io.usher.proto.v1.Schedule contents, LogPosition expected, boolean evenUnworkable) {
            FieldChecks checks = new FieldChecks();
            Supplier<ScheduleSettings> settings = ScheduleMapping.settings(checks, contents, evenUnworkable);
            return checks.result(() -> new UpdateSchedule(id, Optional.of(expected), settings.get()));
        }

        @Override
        public Optional<io.usher.proto.v1.Schedule> answered(Answer answer) {
            return answer instanceof ScheduleAnswer withOutlook
                            && withOutlook.schedule().id().equals(id)
                    ? Optional.of(outlook.ofNew(withOutlook.schedule()))
                    : Optional.empty();
        }
    }

    @Override
    public void deleteSchedule(DeleteScheduleRequest request, StreamObserver<DeleteScheduleResponse> observer) {
        calls.answer(request, observer, call -> {
            ScheduleId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("name", () -> Names.schedule(request.getName()));
            return call.submit(new DeleteSchedule(id), request.getRequestId())
                    .thenApply(committed -> DeleteScheduleResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }
}
