package io.usher.node.peer;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * Refuses calls over connections that were made before the caller's certificate was revoked. All calls here are short,
 * so none has to be checked again while it runs. Thread-safe.
 */
record RevokedPeers(Predicate<SSLSession> isRevoked) implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null || !isRevoked.test(session)) {
            return next.startCall(call, headers);
        }
        call.close(
                Status.UNAUTHENTICATED.withDescription("the certificate of the calling broker has been revoked"),
                new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
