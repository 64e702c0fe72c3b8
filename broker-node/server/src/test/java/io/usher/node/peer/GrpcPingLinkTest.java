package io.usher.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class GrpcPingLinkTest {
    @Test
    void stopsWaitingForASilentPrimaryThatWasReplaced() throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                PeerChannels channels = new PeerChannels(new SiteId("test"), Optional.empty())) {
            String address = "127.0.0.1:" + frozen.getLocalPort();
            AtomicReference<Optional<Peer>> primary =
                    new AtomicReference<>(Optional.of(new Peer(new BrokerId("b1"), "127.0.0.1:1", address)));
            var answers =
                    new GrpcPingLink(primary::get, channels).pass(List.of(), Deadline.after(Duration.ofMinutes(5)));

            primary.set(Optional.empty());

            assertThat(answers)
                    .failsWithin(Duration.ofSeconds(8))
                    .withThrowableThat()
                    .withCauseInstanceOf(ReplicationException.class);
        }
    }
}
