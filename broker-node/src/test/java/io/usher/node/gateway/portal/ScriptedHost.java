package io.usher.node.gateway.portal;

import static org.awaitility.Awaitility.await;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.Agent;
import io.usher.node.agent.AgentQuestions;
import io.usher.node.agent.AgentSettings;
import io.usher.node.agent.AgentThreads;
import io.usher.node.agent.Entry;
import io.usher.node.agent.load.UnknownLoadSource;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.logon.SessionHostCertificate;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.ProxiedSessions;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.agent.shadow.Shadows;
import io.usher.node.process.BootClock;
import io.usher.node.process.KernelBootClock;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.ConnectionListener;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.Reason;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A real agent and RDP listener before a server that stops after TLS. Users give no input, and agree to any help. */
final class ScriptedHost implements AutoCloseable {
    static final byte[] CONFIRM = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 2, 0, 8, 0, 1, 0, 0, 0};
    private static final AgentSettings.Timing TIMING = new AgentSettings.Timing(
            Duration.ofMillis(200), Duration.ofSeconds(4), Duration.ofMinutes(1), Duration.ofMillis(500));

    private final Vertx vertx =
            Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setPreferNativeTransport(true));
    private final ProxiedSessions sessions = new ProxiedSessions(Clock.systemUTC());
    private final AgentThreads threads = AgentThreads.start();
    private final BrokerConnections connections =
            BrokerSecurity.of(Optional.empty(), Optional.empty()).connections("test");
    private final Shadows shadows;
    private final RdpListener listener;
    private final Agent agent;

    ScriptedHost(Path folder, LoopbackTls tls, String broker) throws IOException {
        BootClock clock = new KernelBootClock();
        int port = serve(SocketAddress.inetSocketAddress(0, "127.0.0.1"), tls).actualPort();
        Path screen = folder.resolve("screen");
        serve(SocketAddress.domainSocketAddress(screen.toString()), tls);
        String script = "ln " + screen + " \"$2/socket\"; echo accepted "
                + HexFormat.of().formatHex(tls.fingerprint) + "; cat >/dev/null";
        shadows = new Shadows(desktop -> List.of("sh", "-c", script, "sh"), clock);
        listener = RdpListener.open(
                new ListenerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        new AcceptedClients(false, List.of()),
                        ListenerSettings.Limits.DEFAULT),
                (token, client) -> admit(token, client.getAddress()));
        var host = new AgentSettings.ProposedHost(new HostId("h1"), new PoolId("office"), "127.0.0.1:" + port(), 0, 0);
        LogonAnswers logons = LogonAnswers.withoutAccounts(new SessionHostCertificate("127.0.0.1", port, clock));
        var questions =
                new AgentQuestions(Optional.of(logons), Optional.empty(), Optional.of(shadows), Optional.empty());
        agent = new Agent(
                new AgentSettings(host, List.of(broker), TIMING),
                new Agent.Parts(new Desktops(), new UnknownLoadSource(), clock, connections, questions),
                threads);
        agent.start();
        await().atMost(MemorySite.LIMIT)
                .until(() -> agent.status().toCompletableFuture().join().leaseHeld());
    }

    void logOnLocally(String user) {
        ProxiedSessions.Connection connection = sessions.arrived(new UserName(user));
        connection.end().thenRun(() -> sessions.left(connection));
    }

    void endSharing() {
        shadows.observed(List.of());
    }

    int port() {
        return listener.address().getPort();
    }

    /** The RDP clients of the tests stay connected without a handshake. */
    private NetServer serve(SocketAddress address, LoopbackTls tls) throws IOException {
        ServerSSLOptions options = new ServerSSLOptions()
                .setKeyCertOptions(KeyCertOptions.wrap(tls.key))
                .setSslHandshakeTimeout(600);
        return vertx.createNetServer()
                .connectHandler(client -> client.handler(
                        first -> client.handler(rest -> {}).upgradeToSsl(options, Buffer.buffer(CONFIRM))))
                .listen(address)
                .await();
    }

    private CompletionStage<Admission> admit(String token, InetAddress client) {
        return shadows.admit(token)
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> agent.clients()
                        .admit(token, client)
                        .thenApply(entry -> entry instanceof Entry.Granted granted
                                ? logOn(granted)
                                : new Admission.Refused(new Reason.Other(entry.toString()))));
    }

    private Admission logOn(Entry.Granted entry) {
        ProxiedSessions.Connection connection =
                sessions.arrived(new UserName(entry.user().orElseThrow()));
        agent.look();
        return new Admission.Admitted(entry.session().toString(), new ConnectionListener() {
            @Override
            public CompletionStage<Void> end() {
                return connection.end();
            }

            @Override
            public void left(boolean wasAnswered) {
                sessions.left(connection);
            }
        });
    }

    @Override
    public void close() {
        listener.close();
        agent.close();
        endSharing();
        threads.close();
        connections.close();
        vertx.close().await();
    }

    private final class Desktops implements SessionSource {
        @Override
        public List<ObservedSession> observe() {
            Optional<XDisplay> display = Optional.of(new XDisplay(10, Duration.ZERO, Optional.empty()));
            return sessions.observe().stream()
                    .map(seen -> new ObservedSession(
                            seen.key(),
                            seen.user(),
                            seen.state(),
                            seen.clientAddress(),
                            seen.started(),
                            false,
                            display))
                    .toList();
        }

        @Override
        public Duration idleTime(ObservedSession session) {
            return Duration.ofDays(1);
        }

        @Override
        public void message(String key, UserMessage message) {}

        @Override
        public void end(String key) {
            sessions.end(key);
        }

        @Override
        public void disconnect(String key) throws SessionSourceException {
            sessions.disconnect(key);
        }
    }
}
