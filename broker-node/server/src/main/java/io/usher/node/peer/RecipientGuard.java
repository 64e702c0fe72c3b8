package io.usher.node.peer;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.usher.core.model.broker.BrokerId;
import io.usher.proto.internal.v1.MembershipServiceGrpc;

/**
 * Refuses calls that are meant for another broker: a reinstalled machine has the address of a lost broker, and must not
 * answer in its name. Thread-safe.
 */
final class RecipientGuard implements ServerInterceptor {

    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("usher-recipient", Metadata.ASCII_STRING_MARSHALLER);

    private static final Status TOO_OLD =
            Status.FAILED_PRECONDITION.withDescription("the calling broker is older than release 1.0.0; upgrade it");

    private final BrokerId self;

    RecipientGuard(BrokerId self) {
        this.self = self;
    }

    /** Names the recipient in every call. */
    static Channel naming(BrokerId recipient, Channel channel) {
        Metadata headers = new Metadata();
        headers.put(KEY, recipient.value());
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** To the caller the broker that it meant is unavailable. */
    static Status refusal(String meant, String found) {
        return Status.UNAVAILABLE.withDescription("broker " + found + " has its address; if " + meant
                + " is lost, run 'usher broker remove " + meant + "'");
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String meant = headers.get(KEY);
        // Questions about membership are for any broker of the site at this address.
        if (self.value().equals(meant)
                || MembershipServiceGrpc.SERVICE_NAME.equals(
                        call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        call.close(meant == null ? TOO_OLD : refusal(meant, self.value()), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
