package io.usher.node.replication.ratisfixes;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Lets the primary take a successful reply to an append request on the thread that read it. Ratis 3.3 hands each to a
 * pool, which wakes the reading thread again to ask for the next. Everything else still goes to a pool, since Ratis
 * waits for locks then. Can go when Ratis has an option for the executor of its channels.
 */
public final class InlineReplies implements ClientInterceptor {

    private InlineReplies() {}

    /** Holds for all channels of Ratis in this process from now on; no other part uses its copy of gRPC. */
    public static synchronized void install() {
        if (!InternalConfiguratorRegistry.wasSetConfiguratorsCalled()) {
            InternalConfiguratorRegistry.setConfigurators(List.of(new InternalConfigurator() {
                @Override
                public void configureChannelBuilder(ManagedChannelBuilder<?> channel) {
                    channel.intercept(new InlineReplies());
                }
            }));
        }
    }

    /** Whether a call is a stream of append requests. */
    static boolean isAppend(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName()
                .equals(RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName());
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (!isAppend(method)) {
            return next.newCall(method, options);
        }
        return new SimpleForwardingClientCall<>(
                next.newCall(method, options.withExecutor(MoreExecutors.directExecutor()))) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(new Replies<>(listener), headers);
            }
        };
    }

    private static final class Replies<R> extends SimpleForwardingClientCallListener<R> {

        private final InlineOrPool events = new InlineOrPool();

        Replies(ClientCall.Listener<R> listener) {
            super(listener);
        }

        @Override
        public void onMessage(R message) {
            boolean isUsual =
                    message instanceof AppendEntriesReplyProto reply && reply.getResult() == AppendResult.SUCCESS;
            events.run(!isUsual, () -> super.onMessage(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            events.run(true, () -> super.onClose(status, trailers));
        }
    }
}
