package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BrokerConnectionsTest {
    private final AtomicLong nanos = new AtomicLong();

    @AutoClose
    private final ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    @AutoClose
    private final BrokerConnections connections = new BrokerConnections(
            broker -> Grpc.newChannelBuilder(broker, InsecureChannelCredentials.create())
                    .build(),
            nanos::get);

    private final String broker = "127.0.0.1:" + silent.getLocalPort();

    BrokerConnectionsTest() throws IOException {
        silent.setSoTimeout(10_000);
    }

    @Test
    void aHandshakeThatHangsIsGivenUpAtItsTimeout() throws IOException {
        connect();
        Socket first = silent.accept();
        try (first) {
            assertThat(connections.to(broker).getState(false)).isEqualTo(ConnectivityState.CONNECTING);
            nanos.addAndGet(BrokerConnections.CONNECT_TIMEOUT.toNanos());

            connect();

            assertThatNoException().isThrownBy(() -> silent.accept().close());
        }
    }

    /** gRPC fails each call with the last error until the attempt ends. */
    @Test
    void aHandshakeThatHangsAfterAFailedAttemptIsGivenUp() throws IOException {
        connect();
        silent.accept().close();
        Socket retry = silent.accept();
        try (retry) {
            connect();

            assertThatNoException().isThrownBy(() -> silent.accept().close());
        }
    }

    /** The channel becomes idle asynchronously, and only then accepts a request to connect. */
    private void connect() {
        ManagedChannel channel = connections.to(broker);
        await("an idle channel").until(() -> channel.getState(true) == ConnectivityState.IDLE);
    }
}
