package io.usher.node.gateway;

import static io.usher.node.rdp.RdpBytes.NEGOTIATION;
import static io.usher.node.rdp.RdpBytes.assertClosed;
import static io.usher.node.rdp.RdpBytes.read;
import static io.usher.node.rdp.RdpBytes.request;
import static io.usher.node.rdp.RdpBytes.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.broker.LoneBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PublishedPort;
import io.usher.node.gateway.process.GatewayProcess;
import io.usher.node.rdp.SessionHostStub;
import io.usher.node.telemetry.LogThreshold;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a gateway whose clients get their sessions from a real broker. */
class GatewayMetricsTest {

    private static final String PORT = "{listen=\"127.0.0.1:0\",resource=\"desk\"";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @Test
    void countsWhoIsConnectedAdmittedAndRefusedAndWhy() throws Exception {
        Address monitoring = new Address("127.0.0.1", LoneBroker.freePorts().get(0));
        ServerConfig site = LoneBroker.config(directory, LoneBroker.freePorts(), true);
        try (LoneBroker broker = LoneBroker.startServing(site);
                SessionHostStub host = new SessionHostStub();
                GatewayProcess gateway = GatewayProcess.start(config(site.api().listen(), monitoring))) {
            publish(broker, host);

            try (Socket alice = connect(gateway, "alice");
                    Socket desktop = host.nextArrival()) {
                write(desktop, "03");
                assertThat(read(alice, 1)).isEqualTo("03");
                assertThat(metrics(monitoring))
                        .contains("usher_gateway_clients_admitted_total" + PORT + "} 1.0")
                        .contains("usher_gateway_connections" + PORT + "} 1.0")
                        .doesNotContain("usher_gateway_clients_refused_total", "alice");
            }
            try (Socket nobody = connect(gateway, "")) {
                assertClosed(nobody);
            }

            await().untilAsserted(() -> assertThat(metrics(monitoring))
                    .contains("usher_gateway_clients_refused_total{listen=\"127.0.0.1:0\",reason=\"no_user_name\","
                            + "resource=\"desk\"} 1.0")
                    .contains("usher_gateway_connections" + PORT + "} 0.0"));
        }
    }

    @Test
    void isReadyOnlyWhileABrokerServes() throws Exception {
        Address monitoring = new Address("127.0.0.1", LoneBroker.freePorts().get(0));
        ServerConfig site = LoneBroker.config(directory, LoneBroker.freePorts(), true);
        try (GatewayProcess _ = GatewayProcess.start(config(site.api().listen(), monitoring))) {
            try (LoneBroker _ = LoneBroker.startServing(site)) {
                await().atMost(TIMEOUT).until(() -> get(monitoring, "/readyz").statusCode() == 200);
            }
            await().atMost(TIMEOUT).until(() -> get(monitoring, "/readyz").statusCode() == 503);
            assertThat(get(monitoring, "/livez").statusCode()).isEqualTo(200);
        }
    }

    private static GatewayConfig config(Address broker, Address monitoring) {
        return new GatewayConfig(
                List.of(new PublishedPort(new Address("127.0.0.1", 0), "desk")),
                Optional.empty(),
                "gateway",
                List.of(broker),
                Optional.empty(),
                Optional.empty(),
                new GatewayConfig.Clients(false, List.of()),
                new GatewayConfig.Users(false, 100),
                Optional.empty(),
                Optional.of(monitoring),
                LogThreshold.WARN);
    }

    private static void publish(LoneBroker broker, SessionHostStub host) {
        PoolServiceGrpc.newBlockingStub(broker.api())
                .createPool(CreatePoolRequest.newBuilder().setPoolId("office").build());
        ResourceServiceGrpc.newBlockingStub(broker.api())
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId("desk")
                        .setResource(Resource.newBuilder()
                                .setKind(Resource.Kind.KIND_DESKTOP)
                                .addPools("pools/office"))
                        .build());
        broker.register("h1", "office", "127.0.0.1:" + host.address().getPort());
    }

    private static Socket connect(GatewayProcess gateway, String user) throws IOException {
        Socket client = new Socket(
                InetAddress.getLoopbackAddress(), gateway.addresses().get(0).getPort());
        write(client, request("Cookie: mstshash=" + user, NEGOTIATION));
        return client;
    }

    private static String metrics(Address monitoring) throws IOException, InterruptedException {
        return get(monitoring, "/metrics").body();
    }

    private static HttpResponse<String> get(Address monitoring, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + monitoring + path))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }
}
