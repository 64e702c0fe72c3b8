package io.usher.node.replication.ratisfixes;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.JoiningVoters;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Lets this broker answer requests for votes while it is being added, which Ratis 3.3 refuses (see
 * {@link JoiningVoters}). Thread-safe.
 *
 * <p>Reproduced by {@code GrowthTest}. Remove together with {@link JoiningVoters}, which names the fix that Ratis
 * needs.
 */
public final class VoteRequests implements ServerInterceptor {

    private static final String METHOD = "requestVote";

    private volatile Optional<RaftServer.Division> division = Optional.empty();

    /** Sets the division that answers from now on. */
    public void open(RaftServer.Division opened) {
        division = Optional.of(opened);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> listener = next.startCall(call, headers);
        if (!METHOD.equals(call.getMethodDescriptor().getBareMethodName())) {
            return listener;
        }
        return division.<ServerCall.Listener<Q>>map(asked -> new Request<>(listener, asked))
                .orElse(listener);
    }

    private static final class Request<Q> extends SimpleForwardingServerCallListener<Q> {

        private final RaftServer.Division asked;
        private Optional<RequestVoteRequestProto> vote = Optional.empty();

        Request(ServerCall.Listener<Q> listener, RaftServer.Division asked) {
            super(listener);
            this.asked = asked;
        }

        @Override
        public void onMessage(Q message) {
            if (message instanceof RequestVoteRequestProto request) {
                vote = Optional.of(request);
            }
            super.onMessage(message);
        }

        /** The request is complete; Ratis answers it before this returns. */
        @Override
        public void onHalfClose() {
            if (vote.isPresent()) {
                JoiningVoters.answer(asked, vote.get().getPreVote(), super::onHalfClose);
            } else {
                super.onHalfClose();
            }
        }
    }
}
