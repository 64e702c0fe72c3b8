package io.usher.it.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.resource.PngDataUrl;
import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.Closing;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.SiteTls;
import io.usher.it.cluster.TestCluster;
import io.usher.it.traffic.Farm;
import io.usher.node.gateway.directory.TestDirectory;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.ReloadedTls;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.Role;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Three brokers, a portal and simulated hosts of one installation, all with TLS and the shipped options. */
final class LogonSite implements AutoCloseable {

    static final String PASSWORD = "a password";

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int SEATS = 2_000;
    private static final int APPLICATIONS = 50;
    private static final int ICON_BYTES = 5_000;
    private static final long PNG_SIGNATURE = 0x89504e470d0a1a0aL;

    private final Installation installation;
    private final Path folder;
    private final SiteTls tls;
    private final TestCluster cluster;
    private final UsherClient client;
    private final TestCertificate certificate;
    private final int portalPort = FreePorts.next(1);
    private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();
    private final TestDirectory directory;
    private final OsProcess agent;
    private final OsProcess gateway;

    LogonSite(Installation installation, Path folder, int hosts) throws Exception {
        this.installation = installation;
        this.folder = folder;
        tls = SiteTls.create(folder.resolve("tls"));
        cluster = keep(TestCluster.aCluster()
                .from(installation)
                .asInProduction()
                .withTls(Optional.of(tls))
                .startIn(folder));
        cluster.awaitPrimary();
        client = cluster.client();
        Farm.setUp(client, Pool.newBuilder().setMaxSessionsPerHost(SEATS));
        publishApplications();
        certificate = TestCertificate.of("127.0.0.1", folder);
        directory = keep(TestDirectory.start("127.0.0.1", folder));
        agent = start(
                "agent", tls.admitHosts(client, "host", hosts), """
                host: {id: host, pool: %s, endpoint: '127.0.0.1:%d'}
                source: simulate
                simulate: {hosts: %d}
                """.formatted(Farm.POOL, FreePorts.next(1), hosts));
        gateway = start(
                "gateway",
                tls.admit(client, SiteAuthority.holderOfGateway("portal", true), Role.ROLE_GATEWAY, Role.ROLE_PORTAL),
                "portal:\n  listen: 127.0.0.1:" + portalPort + "\n"
                        + certificate.yaml().indent(2) + "sign-in:\n" + directory.yaml());
        await().atMost(LIMIT).until(() -> Farm.hostsUp(client) == hosts);
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(folder.resolve("gateway.log")).content().contains("the portal is at"));
    }

    private void publishApplications() {
        Random random = new Random(1);
        for (int number = 0; number < APPLICATIONS; number++) {
            byte[] icon = new byte[ICON_BYTES];
            random.nextBytes(icon);
            ByteBuffer.wrap(icon).putLong(PNG_SIGNATURE);
            Resource.Builder application = Resource.newBuilder()
                    .setKind(Resource.Kind.KIND_APPLICATION)
                    .setCommandLine("program" + number)
                    .setIcon(PngDataUrl.PREFIX + Base64.getEncoder().encodeToString(icon));
            Farm.must(client.call(
                    ResourceServiceGrpc.getCreateResourceMethod(),
                    Farm.publish("application" + number, Farm.POOL, application),
                    LIMIT));
        }
    }

    private OsProcess start(String program, TlsDirectory own, String settings) throws IOException {
        List<String> brokers =
                cluster.endpoints().stream().map(Endpoint::address).toList();
        Path file = Files.writeString(
                folder.resolve(program + ".yaml"),
                settings
                        + """
                brokers: ['%s']
                tls: {certificate: '%s', key: '%s', ca: '%s'}
                """.formatted(
                                        String.join("', '", brokers),
                                        own.clientCertificate(),
                                        own.clientKey(),
                                        own.authority()));
        OsProcess process = OsProcess.start(
                program, installation.launcher(program, "--config=" + file), folder.resolve(program + ".log"));
        parts.push(process::kill);
        return process;
    }

    /** Closes it with the site. Thread-safe. */
    <T extends AutoCloseable> T keep(T part) {
        parts.push(part);
        return part;
    }

    TestCluster cluster() {
        return cluster;
    }

    UsherClient client() {
        return client;
    }

    TestDirectory directory() {
        return directory;
    }

    int portalPort() {
        return portalPort;
    }

    /** Returns what a browser needs to trust the portal. */
    SSLContext browserTls() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {ReloadedTls.trust(certificate.authority())}, null);
        return context;
    }

    /** CPU time of the brokers, the gateway and the agent. */
    List<Duration> processorTimes() {
        List<Long> brokers = cluster.brokers().stream()
                .map(broker -> broker.pid().orElseThrow())
                .toList();
        return Stream.of(brokers, List.of(gateway.pid()), List.of(agent.pid()))
                .map(ProcessorTime::of)
                .toList();
    }

    @Override
    public void close() {
        List<AutoCloseable> open = List.copyOf(parts);
        parts.clear();
        Closing.all(open);
    }
}
