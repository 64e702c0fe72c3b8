package io.usher.node.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.usher.client.SiteClient;
import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.ListEndpointsResponse;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerDiscoveryTest {

    private final BrokerConnections connections = new BrokerConnections(address ->
            Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build());
    private final List<Server> servers = new ArrayList<>();
    private final List<String> named = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        connections.close();
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void aGatewayGoesOnWithABrokerThatCameLaterWhenTheOneOfItsConfigurationIsGone() throws Exception {
        Server first = broker("first");
        Server later = broker("later");
        named.add(address(first));
        named.add(address(later));
        try (SiteClient client = connections.client(List.of(address(first)), Duration.ofSeconds(30))) {
            SessionRequests requests = new SessionRequests(client);

            assertThat(session(requests)).isEqualTo("first");
            await().atMost(Duration.ofSeconds(30)).until(() -> client.brokers().size() == 2);
            first.shutdownNow().awaitTermination();

            assertThat(session(requests)).isEqualTo("later");
        }
    }

    private static String session(SessionRequests requests) throws Exception {
        SessionRequests.Answer answer = requests.ask(AssignSessionRequest.getDefaultInstance())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        return ((SessionRequests.Answer.Granted) answer).assignment().getSession();
    }

    private static String address(Server server) {
        return "127.0.0.1:" + server.getPort();
    }

    private Server broker(String name) throws IOException {
        Server server = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new SessionServiceGrpc.SessionServiceImplBase() {
                    @Override
                    public void assignSession(
                            AssignSessionRequest request, StreamObserver<AssignSessionResponse> observer) {
                        observer.onNext(AssignSessionResponse.newBuilder()
                                .setAssignment(Assignment.newBuilder().setSession(name))
                                .build());
                        observer.onCompleted();
                    }
                })
                .addService(new BrokerServiceGrpc.BrokerServiceImplBase() {
                    @Override
                    public void listEndpoints(
                            ListEndpointsRequest request, StreamObserver<ListEndpointsResponse> observer) {
                        ListEndpointsResponse.Builder response = ListEndpointsResponse.newBuilder();
                        named.forEach(address -> response.addEndpoints(
                                BrokerEndpoint.newBuilder().setApiAddress(address)));
                        observer.onNext(response.build());
                        observer.onCompleted();
                    }
                })
                .build()
                .start();
        servers.add(server);
        return server;
    }
}
