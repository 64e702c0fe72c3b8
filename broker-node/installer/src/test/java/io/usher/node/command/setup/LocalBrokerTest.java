package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.node.wire.ConnectionThreads;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetBrokerStatusResponse;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.SiteServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalBrokerTest {
    private volatile boolean hasSite;

    @Test
    void aFirstBrokerIsNotReadyUntilItHasCreatedTheSite(@TempDir Path root) throws IOException {
        MachineFolders folders = new MachineFolders(root);
        Files.createDirectories(folders.brokerSocket().getParent());
        NettyServerBuilder socket = NettyServerBuilder.forAddress(Sockets.at(folders.brokerSocket()));
        ConnectionThreads.serveAtFile(socket);
        Server server =
                socket.addService(new Primary()).addService(new Sites()).build().start();
        try {
            LocalBroker broker = new LocalBroker(folders);
            assertThat(broker.missingForNewSite().orElse("")).contains("has not created the site");

            hasSite = true;

            assertThat(broker.missingForNewSite()).isEmpty();
        } finally {
            server.shutdownNow();
        }
    }

    private static final class Primary extends ClusterServiceGrpc.ClusterServiceImplBase {
        @Override
        public void getBrokerStatus(GetBrokerStatusRequest request, StreamObserver<GetBrokerStatusResponse> response) {
            var status = BrokerStatus.newBuilder()
                    .setRole(BrokerStatus.Role.ROLE_PRIMARY)
                    .setPrimary("brokers/m1");
            response.onNext(
                    GetBrokerStatusResponse.newBuilder().setStatus(status).build());
            response.onCompleted();
        }
    }

    private final class Sites extends SiteServiceGrpc.SiteServiceImplBase {
        @Override
        public void getSite(GetSiteRequest request, StreamObserver<GetSiteResponse> response) {
            if (hasSite) {
                response.onNext(GetSiteResponse.getDefaultInstance());
                response.onCompleted();
            } else {
                response.onError(Status.FAILED_PRECONDITION.asException());
            }
        }
    }
}
