package io.usher.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.RemoveBrokerRequest;
import io.usher.proto.v1.RemoveBrokerResponse;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class GrpcForwarderTest {

    @Test
    void waitsForAPrimaryThatSaysNothingAsLongAsItLeads() throws Exception {
        try (ServerSocket off = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                PeerChannels channels = new PeerChannels(new SiteId("test"), Optional.empty())) {
            Peer silent = new Peer(new BrokerId("b1"), "127.0.0.1:1", "127.0.0.1:" + off.getLocalPort());
            AtomicReference<Optional<Peer>> primary = new AtomicReference<>(Optional.of(silent));
            CompletableFuture<RemoveBrokerResponse> answer = new GrpcForwarder(primary::get, channels)
                    .pass(
                            BrokerServiceGrpc.getRemoveBrokerMethod(),
                            RemoveBrokerRequest.getDefaultInstance(),
                            Deadline.after(Duration.ofMinutes(5)))
                    .toCompletableFuture();
            await().during(Duration.ofMillis(1_500)).until(() -> !answer.isDone());

            primary.set(Optional.of(new Peer(new BrokerId("b2"), "127.0.0.1:1", "127.0.0.1:2")));

            assertThat(answer)
                    .failsWithin(Duration.ofSeconds(5))
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            ReplicationException.class,
                            failure -> assertThat(failure.meaning()).isEqualTo(Meaning.OUTCOME_UNKNOWN));
        }
    }
}
