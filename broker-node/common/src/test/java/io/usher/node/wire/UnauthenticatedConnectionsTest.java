package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.usher.node.wire.UnauthenticatedConnections.Figures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One machine connects again and again and says nothing, and others come from the same address. */
class UnauthenticatedConnectionsTest {

    private static final int MAX = 5;

    private final UnauthenticatedConnections connections = new UnauthenticatedConnections(MAX);
    private final List<SocketAddress> letIn = new CopyOnWriteArrayList<>();
    private final List<Socket> silent = new ArrayList<>();
    private final List<ManagedChannel> clients = new ArrayList<>();
    private Server server;

    @BeforeEach
    void listen() throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create());
        ConnectionThreads.serveClients(builder);
        connections.guard(builder);
        server = builder.intercept(new Door())
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : silent) {
            socket.close();
        }
        clients.forEach(ManagedChannel::shutdownNow);
        server.shutdownNow();
    }

    private final class Door implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            letIn.add(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
            UnauthenticatedConnections.letIn(call.getAttributes());
            return Contexts.interceptCall(Context.current(), call, headers, next);
        }
    }

    @Test
    void theOldestSilentOnesMakeRoomAndThoseThatWereLetInStay() throws IOException {
        List<ManagedChannel> known = new ArrayList<>();
        for (int n = 0; n < 3 * MAX; n++) {
            ManagedChannel client = client();
            call(client);
            known.add(client);
        }
        assertThat(connections.figures()).isEqualTo(new Figures(3 * MAX, 0, 0));

        for (int n = 0; n < 2 * MAX; n++) {
            silent.add(new Socket(InetAddress.getLoopbackAddress(), server.getPort()));
        }

        await().untilAsserted(() -> assertThat(connections.figures()).isEqualTo(new Figures(4 * MAX, MAX, MAX)));
        for (int n = 0; n < 2 * MAX; n++) {
            Socket socket = silent.get(n);
            boolean isNew = n >= MAX;
            await("connection " + n).until(() -> isOpen(socket) == isNew);
        }
        List<SocketAddress> before = List.copyOf(letIn);
        known.forEach(UnauthenticatedConnectionsTest::call);
        assertThat(letIn.subList(before.size(), letIn.size()))
                .as("over the same connections")
                .isEqualTo(before);
        call(client());
    }

    @Test
    void connectionsThatEndedDoNotCount() throws IOException {
        for (int n = 0; n < 3 * MAX; n++) {
            new Socket(InetAddress.getLoopbackAddress(), server.getPort()).close();
            await().untilAsserted(() -> assertThat(connections.figures()).isEqualTo(new Figures(0, 0, 0)));
        }
    }

    private ManagedChannel client() {
        ManagedChannel client = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        clients.add(client);
        return client;
    }

    private static void call(ManagedChannel client) {
        assertThat(HealthGrpc.newBlockingStub(client).check(HealthCheckRequest.getDefaultInstance()))
                .isNotNull();
    }

    /** The server speaks first: its settings. Then nothing more comes, or the end. */
    private static boolean isOpen(Socket socket) throws IOException {
        socket.setSoTimeout(100);
        try {
            socket.getInputStream().readAllBytes();
            return false;
        } catch (SocketTimeoutException e) {
            return true;
        } catch (SocketException e) {
            // An end without politeness.
            return false;
        }
    }
}
