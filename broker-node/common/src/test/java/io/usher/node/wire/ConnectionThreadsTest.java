package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ConnectionThreadsTest {

    private final CompletableFuture<Optional<Executor>> thread = new CompletableFuture<>();
    private final HealthGrpc.HealthImplBase service = new HealthGrpc.HealthImplBase() {
        @Override
        public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
            thread.complete(ConnectionThreads.current());
            observer.onNext(HealthCheckResponse.getDefaultInstance());
            observer.onCompleted();
        }
    };

    @Test
    void tellsWhichOfThemTookACall() throws IOException {
        call(ConnectionThreads::serveClients);
        Executor tookIt = thread.join().orElseThrow();

        assertThat(CompletableFuture.supplyAsync(ConnectionThreads::current, tookIt)
                        .join())
                .contains(tookIt);
        assertThat(ConnectionThreads.current()).as("the thread of the test").isEmpty();
    }

    @Test
    void letsBrokersTalkWhileEveryThreadOfTheClientsIsBusy() throws IOException {
        CompletableFuture<Void> stormEnds = new CompletableFuture<>();
        var _ = stormEnds.completeOnTimeout(null, 15, TimeUnit.SECONDS);
        // The threads take turns, so the first one comes again when all have had theirs.
        Set<Executor> busy = new HashSet<>();
        for (Executor next = ConnectionThreads.timer(); busy.add(next); next = ConnectionThreads.timer()) {
            next.execute(stormEnds::join);
        }
        try {
            call(ConnectionThreads::servePeers);
        } finally {
            stormEnds.complete(null);
        }

        assertThat(thread).isCompletedWithValue(Optional.empty());
    }

    private void call(Consumer<NettyServerBuilder> threads) throws IOException {
        NettyServerBuilder port = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .addService(service);
        threads.accept(port);
        Server server = port.build().start();
        NettyChannelBuilder connection =
                NettyChannelBuilder.forAddress("127.0.0.1", server.getPort(), InsecureChannelCredentials.create());
        ConnectionThreads.reachPeer(connection, Duration.ofSeconds(1));
        ManagedChannel channel = connection.build();
        try {
            var _ = HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
