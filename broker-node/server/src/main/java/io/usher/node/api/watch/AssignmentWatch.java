package io.usher.node.api.watch;

import io.grpc.stub.ServerCallStreamObserver;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.state.BrokerView;
import io.usher.core.state.EndedWait;
import io.usher.node.api.call.Assignments;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.mapping.AssignmentFormats;
import io.usher.node.api.power.QueueOutlook;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.WatchAssignmentResponse;
import java.util.Optional;

/** The stream to one client that waits in a queue, and is notified of the result. Thread-safe. */
final class AssignmentWatch {

    /**
     * The state of its queue entry at a moment: waiting, or ended, or neither if it was never taken or ended long ago.
     */
    record Look(Optional<QueueEntry> waiting, io.usher.proto.v1.QueueEntry described, Optional<EndedWait> ended) {

        static Look at(BrokerView view, QueueEntryId id, QueueOutlook outlook) {
            Optional<QueueEntry> waiting = view.queueEntry(id);
            return new Look(waiting, waiting.map(outlook::describe).orElse(NONE), view.endedWait(id));
        }

        /** The user who waits or waited. */
        Optional<UserName> user() {
            return waiting.map(QueueEntry::sessionRequest)
                    .or(() -> ended.map(EndedWait::sessionRequest))
                    .map(SessionRequest::user);
        }
    }

    private static final io.usher.proto.v1.QueueEntry NONE = io.usher.proto.v1.QueueEntry.getDefaultInstance();

    private final QueueEntryId id;
    private final AssignmentFormats forms;
    private final ServerCallStreamObserver<WatchAssignmentResponse> observer;
    private io.usher.proto.v1.QueueEntry sent = NONE;
    private boolean over;

    AssignmentWatch(
            QueueEntryId id, AssignmentFormats forms, ServerCallStreamObserver<WatchAssignmentResponse> observer) {
        this.id = id;
        this.forms = forms;
        this.observer = observer;
    }

    QueueEntryId id() {
        return id;
    }

    /** Sends the entry if it has changed, or in any case as a sign of life; a slow client gets it later. */
    synchronized void tellPosition(ResponseHeader header, Look look, boolean evenIfKnown) {
        boolean isNews = evenIfKnown || !look.described().equals(sent);
        if (!over && isNews && observer.isReady()) {
            sent = look.described();
            observer.onNext(WatchAssignmentResponse.newBuilder()
                    .setHeader(header)
                    .setQueueEntry(sent)
                    .build());
        }
    }

    /** Sends the result, once. */
    void finish(Call call, ResponseHeader header, Optional<EndedWait> ended, Assignments assignments) {
        if (!begin()) {
            return;
        }
        if (ended.isEmpty()) {
            refuse(Refusal.of(RefusalReason.NOT_WAITING, "entry", id));
        } else if (ended.get().outcome() instanceof Granted granted) {
            assignments
                    .of(call, granted, ended.get().sessionRequest().resource(), forms)
                    .whenComplete((assignment, failure) -> {
                        if (failure != null) {
                            observer.onError(StatusMapping.toStatus(failure));
                        } else {
                            tell(header, assignment);
                        }
                    });
        } else {
            refuse((Refusal) ended.get().outcome());
        }
    }

    /** Ends the stream, because the broker stops or cannot report; the client continues with another one. */
    void fail(Throwable failure) {
        if (begin()) {
            observer.onError(StatusMapping.toStatus(failure));
        }
    }

    /** The client has disconnected. */
    synchronized void leave() {
        over = true;
    }

    /** Whether the stream has ended. */
    synchronized boolean isOver() {
        return over;
    }

    private synchronized boolean begin() {
        boolean first = !over;
        over = true;
        return first;
    }

    private void tell(ResponseHeader header, Assignment assignment) {
        observer.onNext(WatchAssignmentResponse.newBuilder()
                .setHeader(header)
                .setAssignment(assignment)
                .build());
        observer.onCompleted();
    }

    private void refuse(Refusal refusal) {
        observer.onError(StatusMapping.toStatus(ApiException.of(refusal)));
    }
}
