package io.usher.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/**
 * Works around a race in gRPC 1.85 and 1.86: a call that is created while another thread runs
 * {@link io.grpc.ManagedChannel#enterIdle} can throw when it is started. Nothing has been sent then, so it is created
 * again. This can go when {@code ResetGuardTest} passes without it.
 */
final class ResetGuard implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Context context = Context.current();
        return new ForwardingClientCall<>() {
            private volatile ClientCall<Q, A> call = next.newCall(method, options);

            @Override
            protected ClientCall<Q, A> delegate() {
                return call;
            }

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                try {
                    call.start(listener, headers);
                } catch (IllegalStateException e) {
                    if (!"Resolution is pending".equals(e.getMessage())) {
                        throw e;
                    }
                    context.run(() -> call = next.newCall(method, options));
                    start(listener, headers);
                }
            }
        };
    }
}
