package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Admits only Raft calls on the Raft port. Ratis would also serve its client and admin protocols there, to anyone who
 * can connect: writing to the log, changing the group. The broker does both inside its own process.
 *
 * <p>Ratis does not check either whom a message is for. A reinstalled machine at the address of a lost broker would
 * vote and acknowledge entries in its name, and count twice once it is a member itself.
 */
final class PeerPortGuard implements GrpcServices.Customizer, ServerInterceptor {

    private static final String RAFT = "ratis.grpc.RaftServerProtocolService";

    private final BrokerId self;
    private final ServerInterceptor inside;
    private final Predicate<SSLSession> isRevoked;

    /**
     * A guard.
     *
     * @param inside receives admitted calls
     * @param isRevoked whether a certificate was revoked after the connection had been made with it
     */
    PeerPortGuard(BrokerId self, ServerInterceptor inside, Predicate<SSLSession> isRevoked) {
        this.self = self;
        this.inside = inside;
        this.isRevoked = isRevoked;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        return builder.intercept(this)
                .maxInboundMetadataSize(8 << 10)
                .handshakeTimeout(5, TimeUnit.SECONDS)
                .maxConcurrentCallsPerConnection(64);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (RAFT.equals(call.getMethodDescriptor().getServiceName())) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            GuardedRaftCall<Q, R> watched = new GuardedRaftCall<>(call, message -> refusal(session, message));
            return watched.guard(inside.interceptCall(watched, headers, next));
        }
        call.close(
                Status.PERMISSION_DENIED.withDescription("this port serves only Raft; use the API port of the broker"),
                new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private Optional<Status> refusal(@Nullable SSLSession session, Object message) {
        if (session != null && isRevoked.test(session)) {
            return Optional.of(
                    Status.UNAUTHENTICATED.withDescription("the certificate of the calling broker has been revoked"));
        }
        String meant = header(message).getReplyId().toStringUtf8();
        return meant.equals(self.value())
                ? Optional.empty()
                : Optional.of(
                        Status.UNAVAILABLE.withDescription("broker " + self + " has the address of broker " + meant));
    }

    /** The requests of the protocol have no common type. */
    private static RaftRpcRequestProto header(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto append -> append.getServerRequest();
            case RequestVoteRequestProto vote -> vote.getServerRequest();
            case InstallSnapshotRequestProto snapshot -> snapshot.getServerRequest();
            case StartLeaderElectionRequestProto election -> election.getServerRequest();
            case ReadIndexRequestProto read -> read.getServerRequest();
            default -> throw new IllegalArgumentException("not a request of Raft: " + message.getClass());
        };
    }
}
