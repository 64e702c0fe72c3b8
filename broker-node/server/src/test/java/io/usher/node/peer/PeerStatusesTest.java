package io.usher.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetBrokerStatusResponse;
import io.usher.testing.FreePorts;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class PeerStatusesTest {

    private static final BrokerId OTHER = new BrokerId("b2");

    @Test
    void hearsOfABrokerThatCameBackTheMomentBefore() throws Exception {
        InetSocketAddress address = freeAddress();
        Peer other = new Peer(OTHER, "127.0.0.1:1", "127.0.0.1:" + address.getPort());
        try (PeerChannels channels = new PeerChannels(new SiteId("test"), Optional.empty())) {
            PeerStatuses statuses = new PeerStatuses(
                    new BrokerId("b1"), () -> new GroupMembers(List.of(other), List.of()), id -> "", channels, "group");
            assertThatThrownBy(() -> ask(statuses)).hasRootCauseInstanceOf(ConnectException.class);

            Server back = NettyServerBuilder.forAddress(address)
                    .addService(new Answering())
                    .build()
                    .start();
            try {
                assertThat(ask(statuses).getBroker()).isEqualTo(OTHER.value());
            } finally {
                back.shutdownNow().awaitTermination();
            }
        }
    }

    private static BrokerStatus ask(PeerStatuses statuses) throws ExecutionException, InterruptedException {
        return statuses.ask(OTHER, Deadline.after(Duration.ofSeconds(20)))
                .toCompletableFuture()
                .get();
    }

    private static InetSocketAddress freeAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next(1));
    }

    private static final class Answering extends ClusterServiceGrpc.ClusterServiceImplBase {

        @Override
        public void getBrokerStatus(GetBrokerStatusRequest request, StreamObserver<GetBrokerStatusResponse> answer) {
            answer.onNext(GetBrokerStatusResponse.newBuilder()
                    .setStatus(BrokerStatus.newBuilder().setBroker(OTHER.value()))
                    .build());
            answer.onCompleted();
        }
    }
}
