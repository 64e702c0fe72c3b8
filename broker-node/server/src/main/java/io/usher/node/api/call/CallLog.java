package io.usher.node.api.call;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.usher.node.api.caller.Caller;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every call when it has ended, including refused ones, at debug level; otherwise the only cost is a check of the
 * level. Logs neither requests nor answers, since they may hold tickets. Thread-safe.
 */
public final class CallLog implements ServerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(CallLog.class);

    private static final Context.Key<Optional<Line>> LINE = Context.keyWithDefault("log-line", Optional.empty());

    /** What is known of a call before it ends. */
    private static final class Line {

        private final String method;
        private final long begin = System.nanoTime();
        private volatile Caller caller = Caller.NOBODY;
        private volatile Status.Code code = Status.Code.UNKNOWN;

        Line(String method) {
            this.method = method;
        }

        void end(Status.Code as) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
            LOG.debug("{} by {}: {} after {} ms", method, caller.identity().name(), as, millis);
        }
    }

    /** Called by the authorization, which finds the caller of the present call. */
    public static void madeBy(Caller caller) {
        LINE.get().ifPresent(line -> line.caller = caller);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (!LOG.isDebugEnabled()) {
            return next.startCall(call, headers);
        }
        Line line = new Line(call.getMethodDescriptor().getFullMethodName());
        ServerCall<Q, R> noted = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                line.code = status.getCode();
                super.close(status, trailers);
            }
        };
        Context context = Context.current().withValue(LINE, Optional.of(line));
        return new SimpleForwardingServerCallListener<>(Contexts.interceptCall(context, noted, headers, next)) {
            @Override
            public void onComplete() {
                line.end(line.code);
                super.onComplete();
            }

            @Override
            public void onCancel() {
                line.end(Status.Code.CANCELLED);
                super.onCancel();
            }
        };
    }
}
