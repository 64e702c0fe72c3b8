package io.usher.node.api.gateway;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.RemoveGateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.ListGatewaysRequest;
import io.usher.proto.v1.ListGatewaysResponse;
import io.usher.proto.v1.RegisterGatewayRequest;
import io.usher.proto.v1.RegisterGatewayResponse;
import io.usher.proto.v1.RemoveGatewayRequest;
import io.usher.proto.v1.RemoveGatewayResponse;
import java.util.List;

/** Serves the gRPC service for the list of gateways. */
public final class GatewayGrpc extends GatewayServiceGrpc.GatewayServiceImplBase {

    private final Calls calls;

    public GatewayGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void listGateways(ListGatewaysRequest request, StreamObserver<ListGatewaysResponse> observer) {
        calls.answer(
                observer,
                call -> call.read(
                                request.getConsistency(),
                                view -> view.gateways().all().stream()
                                        .map(gateway -> GatewayMapping.toProto(gateway, view.now()))
                                        .toList())
                        .thenApply(found -> ListGatewaysResponse.newBuilder()
                                .setHeader(call.header(found))
                                .addAllGateways(found.value())
                                .build()));
    }

    @Override
    public void removeGateway(RemoveGatewayRequest request, StreamObserver<RemoveGatewayResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            RemoveGateway command = new RemoveGateway(checks.required("name", () -> Names.gateway(request.getName())));
            requireMayRemove(command.id());
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> RemoveGatewayResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    private static void requireMayRemove(GatewayId id) {
        Caller caller = Caller.current();
        boolean isOwn = caller.identity().names().contains(JoinPurpose.GATEWAY.unit())
                && caller.identity().user().equals(id.value());
        if (!isOwn && !caller.hasAny(AccessTable.ADMINISTRATORS)) {
            throw Denial.of("removing gateway " + id, AccessTable.ADMINISTRATORS, caller)
                    .because("a gateway can remove only itself");
        }
    }

    @Override
    public void registerGateway(RegisterGatewayRequest request, StreamObserver<RegisterGatewayResponse> observer) {
        calls.answer(observer, call -> {
            var command = GatewayMapping.toCommand(request, Caller.current().identity());
            calls.gatewayConditions()
                    .report(Names.of(command.id()), request.getStopping() ? List.of() : request.getConditionsList());
            return call.submit(command)
                    .thenApply(committed -> RegisterGatewayResponse.newBuilder()
                            .setHeader(call.header(Call.accepted(committed)))
                            .build());
        });
    }
}
