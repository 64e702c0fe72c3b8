package io.usher.node.api;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.usher.core.PolicyReplay;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.api.access.ActivityScope;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.CallWorker;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.ReplayMapping;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.RecordedLog;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ReplayRequest;
import io.usher.proto.v1.ReplayResponse;
import io.usher.proto.v1.ReplayServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replays a range of the log over gRPC. This takes time, so it runs on a separate thread, one replay after the other.
 */
public final class ReplayGrpc extends ReplayServiceGrpc.ReplayServiceImplBase implements AutoCloseable {

    private static final int MAX_WAITING = 2;

    private final Calls calls;
    private final RecordedLog log;
    private final CallWorker worker = new CallWorker("replay", MAX_WAITING);

    public ReplayGrpc(Calls calls, RecordedLog log) {
        this.calls = calls;
        this.log = log;
    }

    /** The requested part of this broker's state at one moment, and the pools of the policy that do not exist. */
    private record Found(Optional<StateImage> image, Set<PoolId> missing) {

        static Found in(BrokerView view, ReplayMapping.Wanted wanted) {
            StateCopies.requireRoom(view, "a replay");
            Set<PoolId> missing = new TreeSet<>(wanted.pools().keySet());
            missing.removeIf(pool -> view.pool(pool).isPresent());
            return new Found(wanted.to() == 0 ? Optional.of(view.image()) : Optional.empty(), missing);
        }
    }

    @Override
    public void replay(ReplayRequest request, StreamObserver<ReplayResponse> observer) {
        calls.answer(observer, call -> {
            Context context = Context.current();
            ReplayMapping.Wanted wanted = ReplayMapping.wanted(request);
            return call.read(
                            Freshness.STALE,
                            ActivityScope.guarded("replaying decisions", view -> Found.in(view, wanted)))
                    .thenCompose(found -> worker.submit(
                            context,
                            checkpoint -> replay(call, wanted, found, checkpoint)
                                    .setHeader(call.header(found))
                                    .build()));
        });
    }

    private ReplayResponse.Builder replay(
            Call call, ReplayMapping.Wanted wanted, ReadResult<Found> found, Runnable checkpoint) {
        long latest = found.applied().index();
        long to = wanted.to() == 0 ? latest : wanted.to();
        if (wanted.from() > latest) {
            throw InvalidFieldsException.of("from_revision", "must be at most " + latest + ", found " + wanted.from());
        }
        if (wanted.from() > to || to > latest) {
            throw InvalidFieldsException.of(
                    "to_revision", "must be from " + wanted.from() + " to " + latest + ", found " + to);
        }
        Optional<String> digest = found.value().image().map(PolicyReplay::digestOf);
        try {
            RecordedLog.Recording recording = log.open(wanted.from());
            LogRange stretch =
                    new LogRange(recording, wanted.pools(), found.value().missing(), call.deadline());
            return stretch.replay(wanted.from(), to, digest, checkpoint);
        } catch (RecordedLog.PurgedException e) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_REVISION_COMPACTED,
                    new Detail("asked", Long.toString(wanted.from())),
                    new Detail("oldest", Long.toString(e.earliest())));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the log", e);
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
