package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.ClientCalls;
import io.usher.client.SiteClient;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LivenessProbeTest {
    private final Queue<Runnable> timer = new ArrayDeque<>();
    private final Queue<ClientCall.Listener<?>> probes = new ArrayDeque<>();
    private final Channel channel = ClientInterceptors.intercept(
            new SilentBroker(), new LivenessProbe(Optional.of(LivenessProbe.MIN_INTERVAL), timer::add));

    @Test
    void failsCallsAfterASecondWithoutAResponseAndNewOnesAtOnce() {
        Future<?> call = call(CallOptions.DEFAULT);
        tick(9);
        assertThat(call).isNotDone();

        tick(1);

        assertThat(call).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("UNAVAILABLE");
        assertThat(call(CallOptions.DEFAULT)).isDone();
    }

    @Test
    void waitsForABrokerThatAnswersProbesIfOnlyWithARefusal() {
        Future<?> call = call(CallOptions.DEFAULT);
        for (int i = 0; i < 20; i++) {
            tick(4);
            probes.remove().onClose(Status.RESOURCE_EXHAUSTED, new Metadata());
        }
        assertThat(call).isNotDone();
    }

    @Test
    void allowsMoreTimeAfterASlowAnswer() {
        Future<?> first = call(CallOptions.DEFAULT);
        tick(15);
        probes.remove().onClose(Status.OK, new Metadata());
        Future<?> second = call(CallOptions.DEFAULT);
        tick(20);

        assertThat(first).isDone();
        assertThat(second).isNotDone();
    }

    @Test
    void leavesPasswordChecksAndCallsWithoutAnIntervalAlone() {
        Future<?> call = call(CallOptions.DEFAULT.withOption(LivenessProbe.INTERVAL, Optional::empty));
        Future<?> password =
                LogonServiceGrpc.newFutureStub(channel).checkPassword(CheckPasswordRequest.getDefaultInstance());
        tick(20);
        assertThat(probes).isEmpty();

        Future<?> other = call(CallOptions.DEFAULT);
        tick(20);

        assertThat(other).isDone();
        assertThat(call).isNotDone();
        assertThat(password).isNotDone();
    }

    @Test
    void aGatewayMovesOnFromAFrozenBroker() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Server alive = NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        try (ServerSocket frozen = new ServerSocket(0, 8, loopback);
                BrokerConnections connections = new BrokerSecurity.None().connections("test");
                SiteClient client = connections.client(
                        List.of("127.0.0.1:" + frozen.getLocalPort(), "127.0.0.1:" + alive.getPort()),
                        Duration.ofHours(1))) {
            assertThat(client.callAsync(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance()))
                    .succeedsWithin(Duration.ofSeconds(20));
        } finally {
            alive.shutdownNow();
        }
    }

    private Future<?> call(CallOptions options) {
        return ClientCalls.futureUnaryCall(
                channel.newCall(LogonServiceGrpc.getPrepareLogonMethod(), options),
                PrepareLogonRequest.getDefaultInstance());
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            timer.remove().run();
        }
    }

    private final class SilentBroker extends Channel {
        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            Context context = Context.current();
            return new ClientCall<>() {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    context.addListener(cancelled -> listener.onClose(Status.CANCELLED, new Metadata()), Runnable::run);
                    if (HealthGrpc.SERVICE_NAME.equals(method.getServiceName())) {
                        probes.add(listener);
                    }
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }

        @Override
        public String authority() {
            return "broker";
        }
    }
}
