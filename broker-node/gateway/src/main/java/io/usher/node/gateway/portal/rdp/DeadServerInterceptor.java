package io.usher.node.gateway.portal.rdp;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.usher.node.agent.logon.LogonAnswers;

/**
 * Makes PrepareLogon fail at once if the agent cannot reach its RDP server. Brokers report that like a busy agent, so
 * the call would be repeated until its timeout.
 */
public final class DeadServerInterceptor implements ClientInterceptor {

    /** Whether a call has failed for this reason. */
    public static boolean isDeadServer(Status status) {
        return String.valueOf(status.getDescription()).contains(LogonAnswers.NO_CERTIFICATE);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(withoutRetry(listener), headers);
            }
        };
    }

    private static <A> ClientCall.Listener<A> withoutRetry(ClientCall.Listener<A> listener) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                if (isDeadServer(status)) {
                    super.onClose(Status.FAILED_PRECONDITION.withDescription(status.getDescription()), new Metadata());
                } else {
                    super.onClose(status, trailers);
                }
            }
        };
    }
}
