package io.usher.node.api.server;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of concurrent unary calls. Streams have their own limits. Thread-safe. */
final class InFlightLimit implements ServerInterceptor {

    private final int limit;
    private final AtomicInteger underWay = new AtomicInteger();

    InFlightLimit(int limit) {
        this.limit = limit;
    }

    /** Returns the number of calls in progress. */
    int underWay() {
        return underWay.get();
    }

    /**
     * Waits until no call is in progress.
     *
     * @return false when some still are after that time
     */
    boolean awaitNone(Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        synchronized (underWay) {
            while (underWay.get() > 0) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(underWay, left);
            }
            return true;
        }
    }

    private boolean admit() {
        if (underWay.incrementAndGet() <= limit) {
            return true;
        }
        release();
        return false;
    }

    private void release() {
        if (underWay.decrementAndGet() == 0) {
            synchronized (underWay) {
                underWay.notifyAll();
            }
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (call.getMethodDescriptor().getType() != MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        Counted<Q, R> counted = new Counted<>(call);
        return new Request<>(next.startCall(counted, headers), counted);
    }

    /**
     * A call that counts until its answer is handed to the library. The library ends a call only when the answer has
     * been sent, which a client can delay: unsent answers are limited only by the number of calls on a connection.
     */
    private final class Counted<Q, R> extends SimpleForwardingServerCall<Q, R> {

        /** Answers and cancellations come on different threads. */
        private boolean hasPlace;

        Counted(ServerCall<Q, R> call) {
            super(call);
        }

        synchronized boolean begin() {
            hasPlace = admit();
            return hasPlace;
        }

        synchronized void end() {
            if (hasPlace) {
                hasPlace = false;
                release();
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            super.close(status, trailers);
            // Not earlier: a broker that stops waits for this, and the answer must be in progress by then.
            end();
        }

        void refuse() {
            StatusMapping.close(this, overloaded());
        }
    }

    /** Counts from the complete request on, so that a client that never finishes a request does not count. */
    private static final class Request<Q> extends SimpleForwardingServerCallListener<Q> {

        private final Counted<Q, ?> call;
        private boolean refused;

        Request(ServerCall.Listener<Q> delegate, Counted<Q, ?> call) {
            super(delegate);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (call.begin()) {
                super.onMessage(message);
            } else {
                refused = true;
                call.refuse();
            }
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }

        @Override
        public void onComplete() {
            call.end();
            super.onComplete();
        }

        @Override
        public void onCancel() {
            call.end();
            super.onCancel();
        }
    }

    private StatusRuntimeException overloaded() {
        return StatusMapping.toStatus(ApiException.of(
                ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", limit + " calls in progress")));
    }
}
