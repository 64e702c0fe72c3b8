package io.usher.node.wire;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;

/**
 * Adds advice to a call that failed because only one side uses TLS: such connections report only that they were closed,
 * or which bytes arrived.
 */
final class OneSidedTls implements ClientInterceptor {

    private static final String SPEAKS_NONE =
            "the broker does not use TLS; remove tls.certificate, tls.key and tls.ca here, or set api-tls there";
    private static final String MAY_WANT_IT = "; if the broker uses TLS, set tls.certificate, tls.key and tls.ca";

    private final boolean speaksTls;

    /** @param speaksTls whether this side does */
    OneSidedTls(boolean speaksTls) {
        this.speaksTls = speaksTls;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(new Explaining<>(listener), headers);
            }
        };
    }

    private final class Explaining<R> extends SimpleForwardingClientCallListener<R> {
        private boolean isAnswered;

        Explaining(ClientCall.Listener<R> listener) {
            super(listener);
        }

        @Override
        public void onHeaders(Metadata headers) {
            isAnswered = true;
            super.onHeaders(headers);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            boolean isUnexplained = !isAnswered && status.getCode() == Status.Code.UNAVAILABLE;
            super.onClose(isUnexplained ? explained(status) : status, trailers);
        }
    }

    private Status explained(Status status) {
        String cause = Optional.ofNullable(status.getCause())
                .map(Throwable::getMessage)
                .orElse("");
        String said = Optional.ofNullable(status.getDescription()).orElse("");
        if (speaksTls) {
            // Drops the cause, which quotes the received bytes.
            return cause.contains("not an SSL/TLS record") ? Status.UNAVAILABLE.withDescription(SPEAKS_NONE) : status;
        }
        // Depends on which side closes first.
        if (said.contains("Network closed")) {
            return status.withDescription(said + MAY_WANT_IT);
        }
        return cause.contains("Connection reset")
                ? Status.UNAVAILABLE.withDescription("Connection reset" + MAY_WANT_IT)
                : status;
    }
}
