package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.LeaveQueue;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.RequestId;
import io.usher.core.model.session.QueueEntryId;
import io.usher.node.api.access.ClientScope;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.CancelQueueEntryRequest;
import io.usher.proto.v1.CancelQueueEntryResponse;
import io.usher.proto.v1.ListQueueEntriesRequest;
import io.usher.proto.v1.ListQueueEntriesResponse;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.WatchAssignmentRequest;
import io.usher.proto.v1.WatchAssignmentResponse;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for the users who wait in queues. */
public final class QueueGrpc extends QueueServiceGrpc.QueueServiceImplBase {

    private final Calls calls;
    private final AssignmentWatches watches;

    public QueueGrpc(Calls calls, AssignmentWatches watches) {
        this.calls = calls;
        this.watches = watches;
    }

    @Override
    public void watchAssignment(WatchAssignmentRequest request, StreamObserver<WatchAssignmentResponse> observer) {
        watches.start(request, observer);
    }

    @Override
    public void listQueueEntries(ListQueueEntriesRequest request, StreamObserver<ListQueueEntriesResponse> observer) {
        calls.answer(observer, call -> {
            QueueListing wanted = QueueListing.of(request);
            Page page = QueueListing.page(request);
            return call.read(request.getConsistency(), view -> {
                        Listing<QueueEntry> listing = wanted.query(view, page);
                        return ListQueueEntriesResponse.newBuilder()
                                .addAllQueueEntries(listing.objects())
                                .setNextPageToken(listing.nextToken(page))
                                .setSiteEntryCount(view.queueEntries().size());
                    })
                    .thenApply(
                            found -> found.value().setHeader(call.header(found)).build());
        });
    }

    @Override
    public void cancelQueueEntry(CancelQueueEntryRequest request, StreamObserver<CancelQueueEntryResponse> observer) {
        calls.answer(request, observer, call -> {
            QueueEntryId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("name", () -> Names.queueEntry(request.getName()));
            RequestId requestId = Call.requestId(request.getRequestId());
            return requireOwn(call, id, requestId)
                    .thenCompose(own -> call.submit(new LeaveQueue(id), requestId))
                    .thenApply(Call::accepted)
                    .thenApply(committed -> CancelQueueEntryResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    /**
     * A client may cancel only its own queue entries. An entry that does not exist yet may belong to another user by
     * the time that the command is in the log, and a portal user can repeat the request at will. So without an entry
     * only a request that was answered already is accepted, and gets its first answer.
     */
    private CompletionStage<Boolean> requireOwn(Call call, QueueEntryId id, RequestId requestId) {
        Caller caller = Caller.current();
        boolean isClient = !ClientScope.givesUpAnybodysPlace(caller);
        if (isClient) {
            call.refundIfUnavailable(calls.quotas()
                    .charge(
                            Quota.ASSIGNMENTS,
                            call.names().user(caller.identity().user())));
        }
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> new Standing(
                                view.queueEntry(id), view.answer(requestId).isPresent()))
                .thenApply(found -> {
                    Standing standing = found.value();
                    if (standing.place().isEmpty() && !standing.isAnswered()) {
                        throw ApiException.of(Refusal.of(RefusalReason.NOT_WAITING, "entry", id));
                    }
                    standing.place()
                            .filter(entry -> isClient)
                            .ifPresent(entry ->
                                    caller.requireUser(entry.sessionRequest().user(), call.names()));
                    return true;
                });
    }

    /** The place that a request names, if it exists, and the request. */
    private record Standing(Optional<io.usher.core.model.session.QueueEntry> place, boolean isAnswered) {}
}
