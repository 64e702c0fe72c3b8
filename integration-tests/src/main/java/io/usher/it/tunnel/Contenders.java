package io.usher.it.tunnel;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.it.client.PortalClient;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.Closing;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.desktops.CommandLine;
import io.usher.it.traffic.Farm;
import io.usher.node.agent.process.SimulatedHosts;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.Pool;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A gateway with its broker, and HAProxy, both in front of the same source and with the same certificate. */
final class Contenders implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Opens a connection through a contender. */
    interface Connector {
        Download open() throws IOException, InterruptedException;
    }

    /** One way to the source, and the process that relays it. */
    record Contender(String name, OsProcess process, Connector connector) {}

    private final Path folder;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    Contenders(Path folder) {
        this.folder = folder;
    }

    /** Starts all processes. The first contender is the one with which the others are compared. */
    List<Contender> start() throws IOException, InterruptedException, GeneralSecurityException {
        SSLContext tls = createCertificate();
        ScreenSource source = keep(new ScreenSource());
        List<Contender> all = new ArrayList<>(startHaproxy(tls, source));
        all.addAll(startGateway(tls, startSite(source)));
        return all;
    }

    private SSLContext createCertificate() throws IOException, GeneralSecurityException {
        Duration day = Duration.ofDays(1);
        Authority authority = Authority.create("bench", Instant.now(), day);
        Holder server = new Holder("server", List.of(), List.of("127.0.0.1", "localhost"));
        PemFiles.write(folder, "server", authority.issue(server, Purpose.SERVER, Instant.now(), day));
        PemFiles.writeCertificate(
                folder.resolve("ca.crt"), authority.credentials().certificate());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(folder.resolve("ca.crt"))}, null);
        return tls;
    }

    private List<Contender> startHaproxy(SSLContext tls, ScreenSource source) throws IOException {
        int secure = FreePorts.next(1);
        int plain = FreePorts.next(1);
        // HAProxy looks for the key under this name.
        Files.copy(folder.resolve("server.key"), folder.resolve("server.crt.key"));
        Path file = Files.writeString(
                folder.resolve("haproxy.cfg"),
                haproxyConfiguration(secure, folder.resolve("server.crt"), plain, source.port()));
        OsProcess haproxy = listening("haproxy", List.of("haproxy", "-db", "-f", file.toString()), plain);
        return List.of(
                new Contender("HAProxy, ends TLS", haproxy, () -> Download.direct(tls.getSocketFactory(), secure)),
                new Contender("HAProxy, no TLS", haproxy, () -> Download.direct(SocketFactory.getDefault(), plain)));
    }

    /** The site has one simulated host, whose route leads to the source. */
    private TestCluster startSite(ScreenSource source) throws IOException {
        TestCluster cluster =
                keep(TestCluster.aCluster().withBrokers(1).asInProduction().startIn(folder));
        cluster.awaitPrimary();
        UsherClient client = keep(cluster.client());
        Farm.setUp(client, Pool.newBuilder());
        keep(SimulatedHosts.start(new SimulatedHosts.Settings(
                1,
                new HostId("source"),
                new PoolId(Farm.POOL),
                List.of(cluster.endpoints().get(0).address()),
                new BrokerSecurity.None(),
                0,
                0,
                0,
                Optional.empty())));
        Waiting.until("the host is up", LIMIT, () -> Farm.hostsUp(client) == 1);
        new CommandLine(cluster.endpoints())
                .run("host", "update", "source", "--route=direct=127.0.0.1:" + source.port());
        return cluster;
    }

    private List<Contender> startGateway(SSLContext tls, TestCluster cluster) throws IOException, InterruptedException {
        int port = FreePorts.next(1);
        Path file = Files.writeString(folder.resolve("gateway.yaml"), """
                brokers: ['%s']
                portal: {listen: '127.0.0.1:%d', certificate: '%3$s/server.crt', key: '%3$s/server.key'}
                """.formatted(
                        cluster.endpoints().get(0).address(), port, folder));
        String usher = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        OsProcess gateway = listening("gateway", List.of(usher, "gateway", "--config=" + file), port);
        PortalClient portal = new PortalClient(port, tls);
        String console = new CommandLine(cluster.endpoints()).run("console");
        portal.signInWithLink(
                new JsonMapper().readTree(console).required("link").asText());
        Function<Download.Framing, Connector> tunnel = framing -> () -> Download.tunnelled(
                tls.getSocketFactory(), port, framing, PortalClient.token(portal.rdpFile(Farm.DESKTOP)));
        return List.of(
                new Contender("tunnel, WebSocket", gateway, tunnel.apply(Download.Framing.WEBSOCKET)),
                new Contender("tunnel, two connections", gateway, tunnel.apply(Download.Framing.TWO_CONNECTIONS)));
    }

    private OsProcess listening(String name, List<String> command, int port) {
        Path log = folder.resolve(name + ".log");
        OsProcess process = OsProcess.start(name, command, log);
        started.push(() -> process.stop(LIMIT));
        Waiting.until(name + " listens, see " + log, LIMIT, () -> accepts(port));
        return process;
    }

    private static boolean accepts(int port) {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        started.push(resource);
        return resource;
    }

    @Override
    public void close() {
        Closing.all(List.copyOf(started));
    }

    private static String haproxyConfiguration(int secure, Path certificate, int plain, int source) {
        return """
                defaults
                  mode tcp
                  timeout connect 5s
                  timeout client 1m
                  timeout server 1m
                listen source
                  bind 127.0.0.1:%d ssl crt %s
                  bind 127.0.0.1:%d
                  server source 127.0.0.1:%d
                """.formatted(secure, certificate, plain, source);
    }
}
