package io.usher.node.replication.ratisfixes;

import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Lets a secondary take the append requests of its primary on the thread that read them, as {@link InlineReplies} does
 * for the replies. A request that changes the term or the role still goes to a pool: Ratis then waits for the disk, and
 * for the end of an election.
 */
public final class InlineAppends implements ServerCallExecutorSupplier, ServerInterceptor {

    private final LongPredicate followsIn;

    /** @param followsIn whether this broker is a follower in a term; must not wait */
    public InlineAppends(LongPredicate followsIn) {
        this.followsIn = followsIn;
    }

    @Override
    public <Q, R> @Nullable Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
        return InlineReplies.isAppend(call.getMethodDescriptor()) ? Runnable::run : null;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> listener = next.startCall(call, headers);
        return InlineReplies.isAppend(call.getMethodDescriptor()) ? new Requests<>(listener) : listener;
    }

    private final class Requests<Q> extends SimpleForwardingServerCallListener<Q> {

        private final InlineOrPool events = new InlineOrPool();

        Requests(ServerCall.Listener<Q> listener) {
            super(listener);
        }

        @Override
        public void onMessage(Q message) {
            boolean isUsual =
                    message instanceof AppendEntriesRequestProto request && followsIn.test(request.getLeaderTerm());
            events.run(!isUsual, () -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            events.run(false, super::onHalfClose);
        }

        @Override
        public void onCancel() {
            events.run(false, super::onCancel);
        }

        @Override
        public void onComplete() {
            events.run(false, super::onComplete);
        }
    }
}
