package io.usher.node.peer;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.usher.core.model.security.Origin;
import io.usher.node.api.caller.CallOrigin;
import io.usher.node.replication.codec.FormatException;
import io.usher.node.replication.codec.OriginCodec;
import java.util.Optional;

/**
 * Carries the identity of the original caller to the primary with a forwarded call. The header is read on the peer
 * address alone, where only brokers connect; on all other addresses it is ignored.
 */
final class OriginHeader implements ClientInterceptor, ServerInterceptor {

    static final Metadata.Key<byte[]> KEY = Metadata.Key.of("usher-origin-bin", Metadata.BINARY_BYTE_MARSHALLER);

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        Optional<Origin> origin = CallOrigin.passedOn();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                origin.ifPresent(who -> headers.put(KEY, OriginCodec.encode(who)));
                super.start(listener, headers);
            }
        };
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        byte[] encoded = headers.get(KEY);
        if (encoded == null) {
            return next.startCall(call, headers);
        }
        Origin origin;
        try {
            origin = OriginCodec.decode(encoded);
        } catch (FormatException e) {
            call.close(
                    Status.INVALID_ARGUMENT
                            .withDescription("the header " + KEY.name() + " cannot be read")
                            .withCause(e),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return Contexts.interceptCall(CallOrigin.with(origin), call, headers, next);
    }
}
