package io.usher.node.api.backup;

import io.grpc.stub.StreamObserver;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.StartBackupsRequest;
import io.usher.proto.v1.StartBackupsResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a backup on this broker and on others. By itself it serves other brokers, and then has no others to ask. */
public final class BackupStarts extends BackupServiceGrpc.BackupServiceImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(BackupStarts.class);

    /** Another broker of the site. */
    public interface OtherBroker {
        /** Returns its id. */
        String id();

        /** Passes the request on; fails if the broker does not answer. */
        CompletionStage<StartBackupsResponse> start(StartBackupsRequest request);
    }

    private final Calls calls;
    private final BiConsumer<Boolean, String> own;
    private final Supplier<List<OtherBroker>> others;

    /**
     * Serves one broker.
     *
     * @param own starts its backup, given only_if_due and the request id
     */
    public BackupStarts(Calls calls, BiConsumer<Boolean, String> own, Supplier<List<OtherBroker>> others) {
        this.calls = calls;
        this.own = own;
        this.others = others;
    }

    @Override
    public void startBackups(StartBackupsRequest request, StreamObserver<StartBackupsResponse> observer) {
        calls.answer(observer, call -> {
            new FieldChecks().checkRequestId(request.getRequestId()).result(() -> request);
            // The read refuses the call where the backups would fail for lack of a quorum.
            return call.read(Freshness.LINEARIZABLE, BrokerView::featureLevel)
                    .thenCompose(found -> start(request, call.header(found)));
        });
    }

    private CompletionStage<StartBackupsResponse> start(StartBackupsRequest request, ResponseHeader header) {
        own.accept(request.getOnlyIfDue(), request.getRequestId());
        CompletionStage<StartBackupsResponse.Builder> all = CompletableFuture.completedFuture(
                StartBackupsResponse.newBuilder().setHeader(header));
        for (OtherBroker broker : others.get()) {
            CompletionStage<List<String>> unreachable = broker.start(request)
                    .thenApply(started -> List.<String>of())
                    .exceptionally(failure -> {
                        LOG.warn("cannot ask broker {} for a backup: {}", broker.id(), failure.toString());
                        return List.of(broker.id());
                    });
            all = all.thenCombine(unreachable, StartBackupsResponse.Builder::addAllUnreachableBrokers);
        }
        return all.thenApply(StartBackupsResponse.Builder::build);
    }
}
