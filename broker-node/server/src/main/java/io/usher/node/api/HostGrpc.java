package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.AddHost;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.MoveHost;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerAction;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.HostScope;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.call.Update;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.counts.HostCounts;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.HostMapping;
import io.usher.node.api.mapping.HostPolicyMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.power.PowerCalls;
import io.usher.node.api.watch.HostWatch;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.AddHostResponse;
import io.usher.proto.v1.ControlHostLogonsRequest;
import io.usher.proto.v1.ControlHostLogonsResponse;
import io.usher.proto.v1.DeleteHostRequest;
import io.usher.proto.v1.DeleteHostResponse;
import io.usher.proto.v1.DescribeHostRequest;
import io.usher.proto.v1.DescribeHostResponse;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListAgentlessHostsRequest;
import io.usher.proto.v1.ListAgentlessHostsResponse;
import io.usher.proto.v1.ListAgentlessHostsResponse.AgentlessHost;
import io.usher.proto.v1.ListAgentlessHostsResponse.KnownSession;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListHostsResponse;
import io.usher.proto.v1.MoveHostRequest;
import io.usher.proto.v1.MoveHostResponse;
import io.usher.proto.v1.ResetHostRequest;
import io.usher.proto.v1.ResetHostResponse;
import io.usher.proto.v1.StartHostRequest;
import io.usher.proto.v1.StartHostResponse;
import io.usher.proto.v1.StopHostRequest;
import io.usher.proto.v1.StopHostResponse;
import io.usher.proto.v1.UpdateHostRequest;
import io.usher.proto.v1.UpdateHostResponse;
import io.usher.proto.v1.WatchHostsRequest;
import io.usher.proto.v1.WatchHostsResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the gRPC service for hosts. */
public final class HostGrpc extends HostServiceGrpc.HostServiceImplBase {

    private final Calls calls;
    private final WatchStreams watches;

    public HostGrpc(Calls calls, WatchStreams watches) {
        this.calls = calls;
        this.watches = watches;
    }

    @Override
    public void getHost(GetHostRequest request, StreamObserver<GetHostResponse> observer) {
        calls.answer(observer, call -> {
            HostId id = new FieldChecks().required("name", () -> Names.host(request.getName()));
            HostScope.requireRead(id);
            return call.read(request.getConsistency(), view -> view.host(id).map(host -> HostCounts.of(host, view)))
                    .thenApply(found -> GetHostResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setHost(
                                    HostMapping.toProto(found.value().orElseThrow(() -> ApiException.of(notFound(id)))))
                            .build());
        });
    }

    @Override
    public void describeHost(DescribeHostRequest request, StreamObserver<DescribeHostResponse> observer) {
        calls.answer(observer, call -> {
            HostId id = new FieldChecks().required("name", () -> Names.host(request.getName()));
            return call.read(request.getConsistency(), view -> view.host(id).map(host -> described(host, view)))
                    .thenApply(found -> found.value().orElseThrow(() -> ApiException.of(notFound(id))).toBuilder()
                            .setHeader(call.header(found))
                            .build());
        });
    }

    private static DescribeHostResponse described(io.usher.core.model.host.Host host, BrokerView view) {
        return DescribeHostResponse.newBuilder()
                .setHost(HostMapping.toProto(HostCounts.of(host, view)))
                .addAllSettings(HostPolicyMapping.toProto(host, view.policyOf(host)))
                .build();
    }

    @Override
    public void listHosts(ListHostsRequest request, StreamObserver<ListHostsResponse> observer) {
        calls.answer(observer, call -> {
            HostListing wanted = HostListing.of(request);
            Page page = wanted.page();
            return call.read(request.getConsistency(), view -> wanted.query(view, page))
                    .thenApply(found -> {
                        Listing<HostCounts> listing = found.value().listing();
                        ListHostsResponse.Builder response = ListHostsResponse.newBuilder()
                                .setHeader(call.header(found))
                                .addAllHosts(listing.map(HostMapping::toProto).objects())
                                .setNextPageToken(listing.nextToken(page));
                        found.value().total().ifPresent(response::setTotalSize);
                        return response.build();
                    });
        });
    }

    @Override
    public void addHost(AddHostRequest request, StreamObserver<AddHostResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<HostId> id = checks.check("host_id", () -> new HostId(request.getHostId()));
            Supplier<PoolId> pool =
                    checks.check("host.pool", () -> Names.pool(request.getHost().getPool()));
            Supplier<HostSettings> settings = HostMapping.settings(checks, request.getHost());
            if (request.getHost().getAgentlessAddress().isEmpty()) {
                checks.violate("host.agentless_address", "must be host:port, found nothing");
            }
            PowerCalls.checkDriver(checks, request.getHost(), calls);
            AddHost command = checks.result(() -> new AddHost(id.get(), pool.get(), settings.get()));
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> AddHostResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setHost(HostMapping.toProto(((HostAnswer) committed.reply()).host()))
                            .build());
        });
    }

    @Override
    public void listAgentlessHosts(
            ListAgentlessHostsRequest request, StreamObserver<ListAgentlessHostsResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListAgentlessHosts");
            return call.read(
                            request.getConsistency(),
                            view -> Listing.of(
                                            page,
                                            view.hosts(),
                                            host -> host.id().value(),
                                            host -> host.settings()
                                                    .agentlessAddress()
                                                    .isPresent())
                                    .map(host -> agentless(host, view)))
                    .thenApply(found -> ListAgentlessHostsResponse.newBuilder()
                            .setHeader(call.header(found))
                            .addAllHosts(found.value().objects())
                            .setNextPageToken(found.value().nextToken(page))
                            .build());
        });
    }

    private static AgentlessHost agentless(io.usher.core.model.host.Host host, BrokerView view) {
        AgentlessHost.Builder builder =
                AgentlessHost.newBuilder().setHost(HostMapping.toProto(host)).setVerifyIdentity(true);
        view.sessionsOn(host.id())
                .forEach(session -> session.status()
                        .hostKey()
                        .ifPresent(key -> builder.addSessions(KnownSession.newBuilder()
                                .setHostKey(key)
                                .setUser(session.user().value()))));
        return builder.build();
    }

    @Override
    public void updateHost(UpdateHostRequest request, StreamObserver<UpdateHostResponse> observer) {
        update(calls, request, observer);
    }

    static void update(Calls calls, UpdateHostRequest request, StreamObserver<UpdateHostResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<HostId> id =
                    checks.check("host.name", () -> Names.host(request.getHost().getName()));
            Supplier<Update.Request<Host>> requested =
                    Update.Request.of(checks, request.getHost(), request.getUpdateMask());
            if (checks.passed() && requested.get().mask().names("machine")) {
                PowerCalls.checkDriver(checks, request.getHost(), calls);
            }
            return checks.result(
                            () -> Update.run(call, new HostKind(id.get()), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdateHostResponse.newBuilder()
                            .setHeader(updated.header())
                            .setHost(updated.object())
                            .build());
        });
    }

    @Override
    public void controlHostLogons(
            ControlHostLogonsRequest request, StreamObserver<ControlHostLogonsResponse> observer) {
        calls.answer(
                request,
                observer,
                call -> call.submit(HostMapping.toCommand(request), request.getRequestId())
                        .thenCompose(committed -> {
                            io.usher.core.model.host.Host host = ((HostAnswer) committed.reply()).host();
                            return call.read(Freshness.STALE, view -> AffectedUsers.on(host, view))
                                    .thenApply(affected -> ControlHostLogonsResponse.newBuilder()
                                            .setHeader(call.header(committed))
                                            .setHost(HostMapping.toProto(
                                                    affected.value().host().orElseThrow()))
                                            .setUserCount(affected.value().users())
                                            .build());
                        }));
    }

    @Override
    public void startHost(StartHostRequest request, StreamObserver<StartHostResponse> observer) {
        calls.answer(
                request,
                observer,
                call -> PowerCalls.control(call, PowerAction.START, request.getName(), request.getRequestId())
                        .thenApply(done -> StartHostResponse.newBuilder()
                                .setHeader(done.header())
                                .setHost(done.object())
                                .build()));
    }

    @Override
    public void stopHost(StopHostRequest request, StreamObserver<StopHostResponse> observer) {
        calls.answer(
                request,
                observer,
                call -> PowerCalls.control(call, PowerAction.STOP, request.getName(), request.getRequestId())
                        .thenApply(done -> StopHostResponse.newBuilder()
                                .setHeader(done.header())
                                .setHost(done.object())
                                .build()));
    }

    @Override
    public void resetHost(ResetHostRequest request, StreamObserver<ResetHostResponse> observer) {
        calls.answer(
                request,
                observer,
                call -> PowerCalls.control(call, PowerAction.RESET, request.getName(), request.getRequestId())
                        .thenApply(done -> ResetHostResponse.newBuilder()
                                .setHeader(done.header())
                                .setHost(done.object())
                                .build()));
    }

    @Override
    public void deleteHost(DeleteHostRequest request, StreamObserver<DeleteHostResponse> observer) {
        calls.answer(request, observer, call -> {
            HostId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("name", () -> Names.host(request.getName()));
            return removable(call, id)
                    .thenCompose(permitted -> call.submit(new RemoveHost(id), request.getRequestId()))
                    .thenApply(committed -> DeleteHostResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    private static CompletionStage<Boolean> removable(Call call, HostId id) {
        Caller caller = Caller.current();
        if (!HostScope.requireRemoval(id)) {
            return CompletableFuture.completedStage(true);
        }
        return call.read(Freshness.LINEARIZABLE, view -> view.host(id)).thenApply(found -> {
            found.value().ifPresent(host -> HostScope.requireOpen(caller, host));
            return true;
        });
    }

    @Override
    public void moveHost(MoveHostRequest request, StreamObserver<MoveHostResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<HostId> id = checks.check("name", () -> Names.host(request.getName()));
            Supplier<PoolId> pool = checks.check("pool", () -> Names.pool(request.getPool()));
            return call.submit(checks.result(() -> new MoveHost(id.get(), pool.get())), request.getRequestId())
                    .thenApply(committed -> MoveHostResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    @Override
    public void watchHosts(WatchHostsRequest request, StreamObserver<WatchHostsResponse> observer) {
        watches.start(observer, request.getAfterRevision(), () -> HostWatch.of(request));
    }

    private static Refusal notFound(HostId id) {
        return Refusal.of(RefusalReason.HOST_NOT_FOUND, "host", id);
    }

    private record HostKind(HostId id) implements Update.Kind<Host> {

        @Override
        public Optional<Update.Versioned<Host>> find(BrokerView view) {
            return view.host(id).map(host -> new Update.Versioned<>(HostMapping.toProto(host), host.changed()));
        }

        @Override
        public Refusal notFound() {
            return HostGrpc.notFound(id);
        }

        @Override
        public Command replace(Host contents, LogPosition expected) {
            FieldChecks checks = new FieldChecks();
            Supplier<HostSettings> settings = HostMapping.settings(checks, contents);
            return checks.result(() -> new UpdateHost(id, Optional.of(expected), settings.get()));
        }

        @Override
        public Optional<Host> answered(Answer answer) {
            return answer instanceof HostAnswer typed && typed.host().id().equals(id)
                    ? Optional.of(HostMapping.toProto(typed.host()))
                    : Optional.empty();
        }
    }
}
