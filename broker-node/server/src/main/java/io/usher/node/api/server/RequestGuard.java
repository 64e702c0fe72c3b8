package io.usher.node.api.server;

import com.google.protobuf.MessageLite;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.proto.v1.ErrorReason;

/**
 * Refuses requests that are larger than their service allows or come from {@link OldPrograms}, and turns uncaught
 * exceptions of a handler into a fault that reveals no internals. Thread-safe.
 */
final class RequestGuard implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        int limit = ServerLimits.messageBytes(call.getMethodDescriptor().getFullMethodName());
        return new Guarded<>(next.startCall(call, headers), call, headers, limit);
    }

    private static final class Guarded<Q, R> extends SimpleForwardingServerCallListener<Q> {

        private final ServerCall<Q, R> call;
        private final Metadata headers;
        private final int limit;
        private boolean refused;

        Guarded(ServerCall.Listener<Q> delegate, ServerCall<Q, R> call, Metadata headers, int limit) {
            super(delegate);
            this.call = call;
            this.headers = headers;
            this.limit = limit;
        }

        @Override
        public void onMessage(Q message) {
            if (message instanceof MessageLite sized && sized.getSerializedSize() > limit) {
                refuse(ApiException.of(
                        ErrorReason.ERROR_REASON_TOO_LARGE,
                        new Detail("detail", sized.getSerializedSize() + " bytes, at most " + limit)));
                return;
            }
            guarded(() -> {
                OldPrograms.refuse(message, headers);
                super.onMessage(message);
            });
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                guarded(super::onHalfClose);
            }
        }

        @Override
        public void onReady() {
            guarded(super::onReady);
        }

        private void guarded(Runnable work) {
            try {
                work.run();
            } catch (RuntimeException e) {
                refuse(e);
            }
        }

        private void refuse(RuntimeException failure) {
            refused = true;
            StatusMapping.close(call, StatusMapping.toStatus(failure));
        }
    }
}
