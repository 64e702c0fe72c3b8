package io.usher.node.peer;

import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.node.api.access.SiteGuard;
import io.usher.node.founding.Founding;
import io.usher.node.replication.PeerGroup;
import io.usher.node.wire.ConnectionThreads;
import io.usher.proto.internal.v1.AskToJoinRequest;
import io.usher.proto.internal.v1.AskToJoinResponse;
import io.usher.proto.internal.v1.CompareFoundersRequest;
import io.usher.proto.internal.v1.CompareFoundersResponse;
import io.usher.proto.internal.v1.GetTermRequest;
import io.usher.proto.internal.v1.GetTermResponse;
import io.usher.proto.internal.v1.MembershipServiceGrpc;
import io.usher.proto.internal.v1.PeerServiceGrpc;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Answers the other founders on the peer address while the site is being founded and this broker serves nothing else.
 */
public final class FoundingPort implements AutoCloseable {

    /** The peer server of the started broker binds the same port next, so this one has to let go of it first. */
    private static final long CLOSE_SECONDS = 20;

    private final Server server;

    private FoundingPort(Server server) {
        this.server = server;
    }

    /**
     * Begins to listen.
     *
     * @throws IOException when the address cannot be used, or lies beyond loopback and there is no TLS
     */
    public static FoundingPort open(PeerGroup group, Founding founding) throws IOException {
        PeerCredentials<ServerCredentials> known = PeerCredentials.server(group.tls());
        String address = group.listening().peerAddress();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(group.bindAddress(address), known.credentials());
        ConnectionThreads.servePeers(builder);
        Server server = builder.addService(new Answers(founding))
                .addService(new Misses(founding))
                .intercept(new SiteGuard(group.site(), MembershipServiceGrpc.SERVICE_NAME))
                .intercept(new RevokedPeers(known.isRevoked()))
                .maxInboundMessageSize(64 << 10)
                .maxInboundMetadataSize(8 << 10)
                .maxConcurrentCallsPerConnection(16)
                .handshakeTimeout(5, TimeUnit.SECONDS)
                .build();
        try {
            server.start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + address + " for peers: " + e.getMessage()
                            + "; free the port or give this broker another peer address",
                    e);
        }
        return new FoundingPort(server);
    }

    private static final class Answers extends MembershipServiceGrpc.MembershipServiceImplBase {

        private final Founding founding;

        Answers(Founding founding) {
            this.founding = founding;
        }

        @Override
        public void compareFounders(CompareFoundersRequest request, StreamObserver<CompareFoundersResponse> observer) {
            founding.hear(FounderMessages.founder(request.getFounder()));
            observer.onNext(CompareFoundersResponse.newBuilder()
                    .setFounder(FounderMessages.toProto(founding.self()))
                    .build());
            observer.onCompleted();
        }

        @Override
        public void askToJoin(AskToJoinRequest request, StreamObserver<AskToJoinResponse> observer) {
            observer.onError(Status.UNAVAILABLE
                    .withDescription("this site is being created; try again when it is ready")
                    .asRuntimeException());
        }
    }

    /** Running brokers ask a silent member for its term several times a second. */
    private static final class Misses extends PeerServiceGrpc.PeerServiceImplBase {

        private final Founding founding;

        Misses(Founding founding) {
            this.founding = founding;
        }

        @Override
        public void getTerm(GetTermRequest request, StreamObserver<GetTermResponse> observer) {
            founding.missed(request.getGroup());
            observer.onError(Status.UNAVAILABLE
                    .withDescription("this broker is starting")
                    .asRuntimeException());
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        try {
            server.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
