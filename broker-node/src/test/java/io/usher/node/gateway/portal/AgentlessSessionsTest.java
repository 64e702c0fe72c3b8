package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.gateway.portal.AccessPaths.Way;
import io.usher.node.gateway.process.GatewayProcess;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.testing.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The seats of an agentless host, which is represented by another gateway than the one that its users reach. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AgentlessSessionsTest {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Set<NetSocket> atHost = ConcurrentHashMap.newKeySet();
    private volatile boolean showsScreen;
    private AccessPaths paths;
    private GatewayProcess other;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        paths = new AccessPaths(folder);
        MemoryBroker broker = paths.site.broker;
        int host = vertx.createNetServer()
                .connectHandler(this::serve)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        broker.usher("host drain h1");
        // Downloading the file has reserved a seat on h1.
        broker.usher("session reset --yes --user=tunnel");
        await().atMost(MemorySite.LIMIT)
                .until(() -> !broker.usher("session list").contains("tunnel"));
        broker.usher("host add 127.0.0.1:" + host + " --id=win --pool=office --agentless");
        int port = FreePorts.next(2);
        other = GatewayProcess.start(paths.site.gateway("""
                portal: {listen: '127.0.0.1:%d'}
                agentless-hosts: {listen: '127.0.0.1:%d'}
                """.formatted(port, port + 1)));
        await().atMost(MemorySite.LIMIT).until(() -> !broker.usher("host list").contains("LOST"));
    }

    private void serve(NetSocket client) {
        ServerSSLOptions tls = new ServerSSLOptions()
                .setKeyCertOptions(KeyCertOptions.wrap(paths.site.tls.key))
                .setSslHandshakeTimeout(600);
        atHost.add(client);
        client.handler(first ->
                client.handler(rest -> sendScreen(client)).upgradeToSsl(tls, Buffer.buffer(ScriptedHost.CONFIRM)));
    }

    /** One fast-path packet of 20,000 bytes. */
    private void sendScreen(NetSocket client) {
        if (showsScreen) {
            client.write(Buffer.buffer(new byte[20_000]).setUnsignedShort(1, 0x8000 | 20_000));
        }
    }

    @AfterAll
    void stop() {
        other.close();
        paths.close();
        vertx.close().await();
    }

    @Test
    void aClientThatNeverAuthenticatedLeavesNoSession() throws Exception {
        showsScreen = false;
        for (Way way : List.of(Way.TAB, Way.TUNNEL, Way.BY_NAME)) {
            assertThat(paths.connect(way)).isPresent();
        }
        await().atMost(MemorySite.LIMIT)
                .untilAsserted(() -> assertThat(sessions())
                        .filteredOn(Session::getState, Session.State.STATE_ACTIVE)
                        .hasSize(3));

        atHost.forEach(NetSocket::close);

        await().atMost(MemorySite.LIMIT)
                .until(() -> states().stream().allMatch(Session.State.STATE_DISCONNECTED::equals));
        assertThat(sessions()).extracting(Session::getUser).isEmpty();
    }

    @Test
    void aSessionOutlastsAFailedReconnectAndEndsWithItsLogOff() throws Exception {
        showsScreen = true;
        visit();
        String session = sessions().get(0).getName();
        showsScreen = false;
        visit();
        assertThat(sessions()).extracting(Session::getName).containsExactly(session);

        assertThat(paths.post(Way.TAB, "end-session", JsonObject.of("session", session, "force", false)))
                .isPresent();

        awaitStates();
    }

    private void visit() throws Exception {
        assertThat(paths.connect(Way.TAB)).isPresent();
        awaitStates(Session.State.STATE_ACTIVE);
        paths.site.awaitDesktop(Way.TAB.user());
        atHost.forEach(NetSocket::close);
        awaitStates(Session.State.STATE_DISCONNECTED);
    }

    private void awaitStates(Session.State... expected) {
        await().atMost(MemorySite.LIMIT)
                .untilAsserted(() -> assertThat(states()).containsExactly(expected));
    }

    private List<Session.State> states() {
        return sessions().stream().map(Session::getState).toList();
    }

    private List<Session> sessions() {
        ListSessionsRequest request =
                ListSessionsRequest.newBuilder().setHost("hosts/win").build();
        return paths.site
                .client
                .call(SessionServiceGrpc.getListSessionsMethod(), request)
                .getSessionsList();
    }
}
