package io.usher.node.api;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.api.backup.BackupStarts;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.SaveBackupRequest;
import io.usher.proto.v1.SaveBackupResponse;
import io.usher.proto.v1.StartBackupsRequest;
import io.usher.proto.v1.StartBackupsResponse;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * Serves backups over gRPC. The state is copied under the lock, in one pass over the tables; encoding and sending take
 * longer and run on a separate thread, one backup after the other.
 */
public final class BackupGrpc extends BackupServiceGrpc.BackupServiceImplBase implements AutoCloseable {

    /** Each waiting backup holds a copy of the whole state. */
    private static final int MAX_WAITING = 1;

    private final Calls calls;
    private final BackupStarts starts;
    private final ExecutorService thread = DaemonThreads.onDemand("backup", 1, MAX_WAITING);

    /** For a broker without a disk, which takes no scheduled backups. */
    public BackupGrpc(Calls calls) {
        this(calls, new BackupStarts(calls, (onlyIfDue, requestId) -> {}, List::of));
    }

    public BackupGrpc(Calls calls, BackupStarts starts) {
        this.starts = starts;
        this.calls = calls;
    }

    @Override
    public void saveBackup(SaveBackupRequest request, StreamObserver<SaveBackupResponse> observer) {
        BackupStream stream = new BackupStream((ServerCallStreamObserver<SaveBackupResponse>) observer);
        try {
            calls.openAtAnyLevel(calls.settings().defaultDeadline())
                    .read(request.getConsistency(), BrokerView::image)
                    .whenComplete((found, failure) -> {
                        if (failure != null) {
                            observer.onError(StatusMapping.toStatus(failure));
                        } else {
                            send(stream, found);
                        }
                    });
        } catch (RuntimeException e) {
            observer.onError(StatusMapping.toStatus(e));
        }
    }

    @Override
    public void startBackups(StartBackupsRequest request, StreamObserver<StartBackupsResponse> observer) {
        starts.startBackups(request, observer);
    }

    private void send(BackupStream stream, ReadResult<StateImage> found) {
        try {
            thread.execute(() -> stream.send(calls.headers().of(found), found.value()));
        } catch (RejectedExecutionException e) {
            stream.refuse(ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", (MAX_WAITING + 1) + " backups")));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
