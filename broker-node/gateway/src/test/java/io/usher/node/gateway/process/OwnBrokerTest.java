package io.usher.node.gateway.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class OwnBrokerTest {

    /** Addresses are only names here: every server listens on loopback. */
    private static final String OTHER = "192.0.2.2:7400";

    private final Map<String, Server> servers = new HashMap<>();

    @AfterEach
    void stop() {
        servers.values().forEach(Server::shutdownNow);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:7400, 127.0.0.1:7400", "192.0.2.1:7400, " + OTHER})
    void returnsToTheFirstBrokerOnceItServesIfItIsOnThisMachine(String first, String expected) throws IOException {
        start(OTHER, () -> true);
        AtomicBoolean serves = new AtomicBoolean();
        start(first, serves::get);
        try (SiteClient client = SiteClient.to(first, OTHER)
                        .channels(broker -> NettyChannelBuilder.forAddress(
                                        "127.0.0.1",
                                        requireNonNull(servers.get(broker)).getPort())
                                .usePlaintext()
                                .build())
                        .build();
                OwnBroker own = new OwnBroker(client, Address.parse(first))) {
            client.call(SessionServiceGrpc.getListSessionsMethod(), ListSessionsRequest.getDefaultInstance());
            own.check();
            assertThat(client.preferredBroker()).isEqualTo(OTHER);

            serves.set(true);
            own.check();
            assertThat(client.preferredBroker()).isEqualTo(expected);
        }
    }

    private void start(String broker, BooleanSupplier serves) throws IOException {
        servers.put(
                broker,
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .addService(new SessionServiceGrpc.SessionServiceImplBase() {
                            @Override
                            public void listSessions(
                                    ListSessionsRequest request, StreamObserver<ListSessionsResponse> reply) {
                                if (serves.getAsBoolean()) {
                                    reply.onNext(ListSessionsResponse.getDefaultInstance());
                                    reply.onCompleted();
                                } else {
                                    reply.onError(Status.UNAVAILABLE.asRuntimeException());
                                }
                            }
                        })
                        .build()
                        .start());
    }
}
