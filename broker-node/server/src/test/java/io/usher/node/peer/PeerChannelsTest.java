package io.usher.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerTlsFiles;
import io.usher.node.testing.SelfSigned;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerChannelsTest {
    @Test
    void aHandshakeOutlastsTheCallsThatWaitForItButNotItsOwnTimeout(@TempDir Path folder) throws Exception {
        SelfSigned identity = SelfSigned.create(folder, "brokers");
        PeerTlsFiles tls = new PeerTlsFiles(identity.certificate(), identity.key(), identity.certificate());
        AtomicLong nanos = new AtomicLong();
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                PeerChannels channels = new PeerChannels(new SiteId("test"), Optional.of(tls), nanos::get)) {
            Peer peer = new Peer(new BrokerId("b2"), "127.0.0.1:1", "127.0.0.1:" + silent.getLocalPort());
            channels.channel(peer.peerAddress()).getState(true);
            silent.setSoTimeout(30_000);
            Socket first = silent.accept();
            try (first) {
                callUntilTimeout(channels, peer);
                callUntilTimeout(channels, peer);
                silent.setSoTimeout(100);
                assertThatThrownBy(silent::accept, "a second connection").isInstanceOf(SocketTimeoutException.class);

                nanos.addAndGet(PeerChannels.HANDSHAKE_TIMEOUT.toNanos());
                callUntilTimeout(channels, peer);
                callUntilTimeout(channels, peer);
                // Netty would give up the handshake by itself after 10 s.
                silent.setSoTimeout(8_000);
                assertThatNoException().isThrownBy(() -> silent.accept().close());
            }
        }
    }

    /** gRPC fails each call with the last error until the attempt ends, so no call times out. */
    @Test
    void aHandshakeThatHangsAfterAFailedAttemptIsGivenUp() throws Exception {
        AtomicLong nanos = new AtomicLong();
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                PeerChannels channels = new PeerChannels(new SiteId("test"), Optional.empty(), nanos::get)) {
            Peer peer = new Peer(new BrokerId("b2"), "127.0.0.1:1", "127.0.0.1:" + silent.getLocalPort());
            ManagedChannel channel = channels.channel(peer.peerAddress());
            channel.getState(true);
            silent.setSoTimeout(10_000);
            silent.accept().close();
            Socket retry = silent.accept();
            try (retry) {
                assertThat(channel.getState(false)).isEqualTo(ConnectivityState.TRANSIENT_FAILURE);

                nanos.addAndGet(PeerChannels.HANDSHAKE_TIMEOUT.toNanos());
                channels.channel(peer.peerAddress());
                // The channel becomes idle asynchronously, and only then accepts a request to connect.
                await("an idle channel").until(() -> channel.getState(true) == ConnectivityState.IDLE);

                assertThatNoException().isThrownBy(() -> silent.accept().close());
            }
        }
    }

    private static void callUntilTimeout(PeerChannels channels, Peer peer) {
        assertThatThrownBy(() -> new GrpcPeerLink(channels)
                        .term(peer, "group", Deadline.after(Duration.ofMillis(100)))
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("did not answer in time");
    }
}
