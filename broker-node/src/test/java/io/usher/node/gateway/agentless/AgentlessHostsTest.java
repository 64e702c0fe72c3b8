package io.usher.node.gateway.agentless;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.Durations;
import io.usher.client.SiteClient;
import io.usher.node.broker.LoneBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PublishedPort;
import io.usher.node.gateway.process.GatewayProcess;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.tls.ReloadedTls;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteRequest;
import io.usher.testing.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real broker, real gateways, and an RDP server that knows of neither. */
@Timeout(120)
class AgentlessHostsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final byte[] CONFIRM = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 2, 0, 8, 0, 1, 0, 0, 0};
    private static final int TLS_AND_NLA = 3;
    private static final int SCREEN_BYTES = 20_000;

    @TempDir
    private Path directory;

    private Address address;
    private LoneBroker broker;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private NetServer machine;

    @BeforeEach
    void publishAMachineOnWhichNothingIsInstalled() throws Exception {
        ServerConfig site = LoneBroker.config(directory, LoneBroker.freePorts(), true);
        address = site.api().listen();
        broker = LoneBroker.startServing(site);
        ServerSSLOptions tls = tlsOfMachine();
        machine = vertx.createNetServer()
                .connectHandler(client -> serve(client, tls))
                .listen(0, "127.0.0.1")
                .await();
        PoolServiceGrpc.newBlockingStub(broker.api())
                .createPool(CreatePoolRequest.newBuilder().setPoolId("old").build());
        ResourceServiceGrpc.newBlockingStub(broker.api())
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId("desk")
                        .setResource(Resource.newBuilder()
                                .setKind(Resource.Kind.KIND_DESKTOP)
                                .addPools("pools/old"))
                        .build());
        HostServiceGrpc.newBlockingStub(broker.api())
                .addHost(AddHostRequest.newBuilder()
                        .setHostId("win7")
                        .setHost(Host.newBuilder()
                                .setPool("pools/old")
                                .setAgentlessAddress("127.0.0.1:" + machine.actualPort()))
                        .build());
    }

    private ServerSSLOptions tlsOfMachine() throws Exception {
        Path files = Files.createDirectory(directory.resolve("machine"));
        Duration day = Duration.ofDays(1);
        Holder holder = new Holder("win7", List.of(), List.of("win7"));
        PemFiles.write(
                files,
                "rdp",
                Authority.create("test", Instant.now(), day).issue(holder, Purpose.SERVER, Instant.now(), day));
        return new ServerSSLOptions()
                .setKeyCertOptions(
                        KeyCertOptions.wrap(ReloadedTls.key(files.resolve("rdp.crt"), files.resolve("rdp.key"))));
    }

    /** Only the gateway's check of the host's identity gets real TLS. The client below offers other protocols. */
    private static void serve(NetSocket client, ServerSSLOptions tls) {
        client.handler(first -> {
            if (first.getIntLE(first.length() - 4) == TLS_AND_NLA) {
                client.upgradeToSsl(tls, Buffer.buffer(CONFIRM));
            } else {
                client.handler(logon -> client.write(Buffer.buffer(new byte[SCREEN_BYTES])))
                        .write(Buffer.buffer(CONFIRM));
            }
        });
    }

    @AfterEach
    void stop() {
        vertx.close().await();
        broker.close();
    }

    @Test
    void anotherGatewayTakesOverAHostAndItsSessionsBeforeItIsLost() throws Exception {
        setLostAfter(Duration.ofHours(1));
        Address first = new Address("127.0.0.1", FreePorts.next(1));
        String session;
        try (GatewayProcess gateway = gateway(first)) {
            awaitHostAt(first);
            try (Socket alice = connect(gateway)) {
                awaitState(Session.State.STATE_ACTIVE);
                assertThat(alice.isConnected()).isTrue();
            }
            session = awaitState(Session.State.STATE_DISCONNECTED).getName();
        }
        Address second = new Address("127.0.0.1", FreePorts.next(1));
        // Like a frozen gateway, it takes connections and neither answers nor resets them.
        try (ServerSocket frozen = new ServerSocket(first.port(), 50, InetAddress.getLoopbackAddress());
                GatewayProcess gateway = gateway(second)) {
            assertThat(frozen.isBound()).isTrue();
            awaitHostAt(second);
            try (Socket alice = connect(gateway)) {
                assertThat(awaitState(Session.State.STATE_ACTIVE).getName()).isEqualTo(session);
                assertThat(alice.isConnected()).isTrue();
            }
        }
    }

    @Test
    void aReconnectWaitsForTheTakeoverOfItsHost() throws Exception {
        Address place = new Address("127.0.0.1", FreePorts.next(1));
        try (SiteClient brokers = SiteClient.to(address.toString()).build();
                PeerGateways peers = new PeerGateways(brokers, "127.0.0.1:1", Duration.ofHours(1))) {
            String session;
            try (GatewayProcess gateway = gateway(place)) {
                awaitHostAt(place);
                connect(gateway).close();
                session = awaitState(Session.State.STATE_DISCONNECTED).getName();
                peers.update(new AgentlessHostQuery(brokers)
                        .run()
                        .toCompletableFuture()
                        .get());
                assertThat(peers.await(session)).succeedsWithin(TIMEOUT);
            }

            CompletionStage<Void> reconnect = peers.await(session);

            await().atMost(TIMEOUT).until(peers::isAnySilent);
            assertThat(reconnect).isNotDone();
            peers.update(List.of());
            assertThat(reconnect).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void aMachineThatStopsAnsweringIsLost() throws Exception {
        setLostAfter(Duration.ofSeconds(4));
        Address place = new Address("127.0.0.1", FreePorts.next(1));
        try (GatewayProcess gateway = gateway(place)) {
            awaitHostAt(place);
            assertThat(gateway.addresses()).hasSize(1);

            machine.close().await();

            await().atMost(TIMEOUT).until(() -> host().getState() == Host.State.STATE_LOST);
        }
    }

    @Test
    void theSiteOpensAndMovesThePortAndOtherChangesKeepConnections() throws Exception {
        Address first = new Address("127.0.0.1", FreePorts.next(1));
        try (GatewayProcess gateway = start(Optional.empty());
                ServerSocket check = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            set("agentless-hosts.port", first.port());
            awaitHostAt(first);
            String session;
            try (Socket alice = connect(gateway)) {
                session = awaitState(Session.State.STATE_ACTIVE).getName();

                set("agentless-hosts.check-port", check.getLocalPort());

                check.setSoTimeout((int) TIMEOUT.toMillis());
                check.accept().close();
                alice.getOutputStream().write(0);
                assertThat(alice.getInputStream().readNBytes(SCREEN_BYTES)).hasSize(SCREEN_BYTES);
            }

            Address second = new Address("127.0.0.1", FreePorts.next(1));
            set("agentless-hosts.port", second.port());

            awaitHostAt(second);
            connect(gateway).close();
            assertThat(awaitState(Session.State.STATE_DISCONNECTED).getName()).isEqualTo(session);
        }
    }

    private void set(String key, int port) {
        SiteConfigServiceGrpc.newBlockingStub(broker.api())
                .updateSiteConfig(UpdateSiteConfigRequest.newBuilder()
                        .addChanges(SiteConfigValue.newBuilder().setKey(key).addValues(String.valueOf(port)))
                        .build());
    }

    private void setLostAfter(Duration time) {
        SiteServiceGrpc.newBlockingStub(broker.api())
                .updateSite(UpdateSiteRequest.newBuilder()
                        .setSite(Site.newBuilder()
                                .setHostLease(Durations.fromSeconds(2))
                                .setLostAfter(Durations.fromSeconds(time.toSeconds())))
                        .build());
    }

    private void awaitHostAt(Address place) {
        await().atMost(TIMEOUT)
                .until(() -> host().getState() == Host.State.STATE_UP
                        && host().getEndpoint().equals(place.toString()));
    }

    private Host host() {
        return HostServiceGrpc.newBlockingStub(broker.api())
                .listHosts(ListHostsRequest.getDefaultInstance())
                .getHosts(0);
    }

    private Session awaitState(Session.State state) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> SessionServiceGrpc.newBlockingStub(broker.api())
                                .listSessions(ListSessionsRequest.getDefaultInstance())
                                .getSessionsList(),
                        sessions -> sessions.size() == 1 && sessions.get(0).getState() == state)
                .get(0);
    }

    private GatewayProcess gateway(Address place) throws IOException {
        return start(Optional.of(
                new GatewayConfig.Agentless(place, place, Optional.empty(), Optional.empty(), Optional.empty())));
    }

    private GatewayProcess start(Optional<GatewayConfig.Agentless> agentless) throws IOException {
        return GatewayProcess.start(new GatewayConfig(
                List.of(new PublishedPort(new Address("127.0.0.1", 0), "desk")),
                Optional.empty(),
                "gateway",
                List.of(address),
                Optional.empty(),
                Optional.empty(),
                new GatewayConfig.Clients(false, List.of()),
                new GatewayConfig.Users(false, 100),
                agentless,
                Optional.empty(),
                LogThreshold.WARN));
    }

    /** Returns when the machine has sent its screen. */
    private static Socket connect(GatewayProcess gateway) throws IOException {
        Socket client = new Socket(
                InetAddress.getLoopbackAddress(), gateway.addresses().get(0).getPort());
        String text = HexFormat.of().formatHex("Cookie: mstshash=alice\r\n".getBytes(StandardCharsets.US_ASCII));
        String rest = text + "010008000b000000";
        int length = 11 + rest.length() / 2;
        client.getOutputStream()
                .write(HexFormat.of().parseHex(String.format("0300%04x%02xe00000000000%s", length, length - 5, rest)));
        new DataInputStream(client.getInputStream()).readFully(new byte[CONFIRM.length]);
        client.getOutputStream().write(0);
        new DataInputStream(client.getInputStream()).readFully(new byte[SCREEN_BYTES]);
        return client;
    }
}
