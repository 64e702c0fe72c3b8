package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.ConnectResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BrokerLinkTest {
    @Test
    void endsWhenTheBrokerLeavesAProbeUnanswered() throws Exception {
        Server broker = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .fallbackHandlerRegistry(new SilentAfterRenewal())
                .build()
                .start();
        String address = "127.0.0.1:" + broker.getPort();
        CompletableFuture<Throwable> ended = new CompletableFuture<>();
        try (BrokerConnections connections = new BrokerSecurity.None().connections("test")) {
            new BrokerLink(address, Runnable::run, message -> {}, ended::complete).open(connections.to(address));

            assertThat(ended.get(20, TimeUnit.SECONDS)).hasMessageContaining("does not respond");
        } finally {
            broker.shutdownNow();
        }
    }

    /** Accepts every call, and ends none. */
    private static final class SilentAfterRenewal extends HandlerRegistry {
        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            ConnectResponse.Builder renewal = ConnectResponse.newBuilder();
            renewal.getLeaseRenewedBuilder().setProbeInterval(Durations.fromMillis(100));
            return ServerMethodDefinition.create(AgentServiceGrpc.getConnectMethod(), (call, headers) -> {
                if (name.startsWith(AgentServiceGrpc.SERVICE_NAME)) {
                    call.sendHeaders(new Metadata());
                    call.sendMessage(renewal.build());
                }
                return new ServerCall.Listener<>() {};
            });
        }
    }
}
