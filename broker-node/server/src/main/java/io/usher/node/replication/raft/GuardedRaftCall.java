package io.usher.node.replication.raft;

import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * A call of another broker that ends with the first message that is refused. Each one is checked, since the streams of
 * a primary last as long as it leads. To Ratis the end looks like a broken connection. Thread-safe.
 */
final class GuardedRaftCall<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private final Function<Q, Optional<Status>> refusal;
    private boolean closed;
    private boolean refused;

    /** @param refusal why a received message is refused; empty when it is not */
    GuardedRaftCall(ServerCall<Q, R> call, Function<Q, Optional<Status>> refusal) {
        super(call);
        this.refusal = refusal;
    }

    /** Wraps a handler, which then receives messages only until one is refused. */
    ServerCall.Listener<Q> guard(ServerCall.Listener<Q> handler) {
        return new SimpleForwardingServerCallListener<>(handler) {
            @Override
            public void onMessage(Q message) {
                if (isOver()) {
                    return;
                }
                Optional<Status> why = refusal.apply(message);
                if (why.isPresent()) {
                    refuse(why.get());
                    super.onCancel();
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!isOver()) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onCancel() {
                if (!isOver()) {
                    super.onCancel();
                }
            }

            @Override
            public void onComplete() {
                if (!isOver()) {
                    super.onComplete();
                }
            }
        };
    }

    private synchronized boolean isOver() {
        return refused;
    }

    private synchronized void refuse(Status why) {
        close(why, new Metadata());
        refused = true;
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!refused) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public synchronized void sendMessage(R message) {
        if (!refused) {
            super.sendMessage(message);
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!closed) {
            closed = true;
            super.close(status, trailers);
        }
    }

    @Override
    public synchronized boolean isCancelled() {
        return refused || super.isCancelled();
    }
}
