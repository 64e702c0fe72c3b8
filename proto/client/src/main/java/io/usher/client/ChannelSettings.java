package io.usher.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What a channel to a broker needs, for programs that {@linkplain ClientBuilder#channels make their own}. */
public final class ChannelSettings {
    /** Well above a page of 1,000 sessions with the longest texts. */
    public static final int MAXIMUM_ANSWER_BYTES = 16 << 20;

    /** Detects that a watched broker is gone or hangs; brokers permit one each 20 seconds. */
    private static final long KEEPALIVE_SECONDS = 30;

    private ChannelSettings() {}

    /** Builds a channel with the limits that suit brokers. */
    public static ManagedChannel build(ManagedChannelBuilder<?> builder, List<ClientInterceptor> headers) {
        return builder.maxInboundMessageSize(MAXIMUM_ANSWER_BYTES)
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .intercept(resetGuard())
                .intercept(headers)
                .build();
    }

    /**
     * Lets calls start while another thread resets the connection, as the client does after a failure. A channel that
     * is not made by {@link #build} needs this as its first interceptor.
     */
    public static ClientInterceptor resetGuard() {
        return new ResetGuard();
    }

    /** Sends the present bearer token with every call. */
    public static ClientInterceptor token(Supplier<String> token) {
        return new Header("authorization", () -> "Bearer " + token.get());
    }

    /** Names the site in every call. */
    public static ClientInterceptor site(String id) {
        return new Header("usher-site", () -> id);
    }

    private record Header(String name, Supplier<String> value) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            Metadata present = new Metadata();
            present.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value.get());
            return MetadataUtils.newAttachHeadersInterceptor(present).interceptCall(method, options, next);
        }
    }
}
