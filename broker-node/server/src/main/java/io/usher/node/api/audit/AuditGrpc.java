package io.usher.node.api.audit;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Command;
import io.usher.core.model.RequestId;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Page;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.security.Lockouts;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListAuditEntriesResponse;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.RevertChangeRequest;
import io.usher.proto.v1.RevertChangeResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for the audit log: who changed what. */
public final class AuditGrpc extends AuditServiceGrpc.AuditServiceImplBase {

    private final Calls calls;

    public AuditGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void listAuditEntries(ListAuditEntriesRequest request, StreamObserver<ListAuditEntriesResponse> observer) {
        calls.answer(observer, call -> {
            if (request.getAfterRevision() < 0) {
                throw InvalidFieldsException.of(
                        "after_revision", "must not be negative, found " + request.getAfterRevision());
            }
            AuditListing wanted = new AuditListing(request);
            Page page = wanted.page();
            return call.read(request.getConsistency(), Kept::in)
                    // Not under the lock, since it takes time.
                    .thenApply(found -> wanted.query(found.value().entries(), page)
                            .setHeader(call.header(found))
                            .setForgottenCount(found.value().forgotten().count())
                            .setForgottenRevision(found.value().forgotten().revision())
                            .build());
        });
    }

    @Override
    public void revertChange(RevertChangeRequest request, StreamObserver<RevertChangeResponse> observer) {
        calls.answer(request, observer, call -> {
            if (request.getPosition().isEmpty()) {
                throw InvalidFieldsException.of("position", "must be set, found nothing");
            }
            RequestId id = Call.requestId(request.getRequestId());
            return call.read(Freshness.LINEARIZABLE, view -> Reversals.of(view, request.getPosition(), id))
                    .thenCompose(found -> found.value().command().isEmpty()
                            ? CompletableFuture.completedFuture(reverted(call.header(found), found.value()))
                            : revert(call, found.value(), request));
        });
    }

    private static CompletionStage<RevertChangeResponse> revert(
            Call call, Reversals.Undo reverting, RevertChangeRequest request) {
        Command command = reverting.command().orElseThrow();
        return Lockouts.check(call, command, request)
                .thenCompose(warnings -> call.submitReverting(reverting.change(), command, request.getRequestId())
                        .thenApply(committed -> reverted(call.header(committed), reverting).toBuilder()
                                .addAllWarnings(warnings)
                                .build()));
    }

    private static RevertChangeResponse reverted(ResponseHeader header, Reversals.Undo reverting) {
        return RevertChangeResponse.newBuilder()
                .setHeader(header)
                .setObject(reverting.object())
                .build();
    }

    /** The entries, and the positions that are no longer kept. */
    private record Kept(List<AuditEntry> entries, AuditForgotten forgotten) {

        static Kept in(BrokerView view) {
            return new Kept(
                    List.copyOf(view.security().audit()), view.security().forgotten());
        }
    }
}
