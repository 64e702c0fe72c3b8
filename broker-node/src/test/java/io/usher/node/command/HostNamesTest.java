package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.DirectoryException;
import io.usher.node.gateway.directory.DirectorySettings;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.Direction;
import io.usher.node.rdp.HostProbe;
import io.usher.node.rdp.HostRouter;
import io.usher.node.rdp.Routing;
import io.usher.node.rdp.TicketPolicy;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.web.OutboundHttp;
import io.usher.node.web.OutboundProxy;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.OwnHostsFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names that have two addresses, get a new one, or lead to loopback. */
class HostNamesTest {

    @Test
    void everyPartFollowsTheSystemsResolver(@TempDir Path folder) throws Exception {
        OwnHostsFile.run(Story.class, folder);
    }

    /** Servers listen only at the second address of two.test. */
    static final class Story {

        private static final Duration TIME = Duration.ofSeconds(60);
        private static final String SECOND = "127.0.0.3";

        private Story() {}

        public static void main(String[] arguments) throws Exception {
            HostNames.followTheSystem();
            OwnHostsFile.write(
                    "127.0.0.2 two.test",
                    SECOND + " two.test other.test",
                    "127.0.1.1 m1.corp.test",
                    "127.0.0.1 localhost");
            Path folder = Path.of(arguments[0]);
            probe();
            directory();
            https(new TlsDirectory(folder.resolve("tls")));
            brokerWithDebiansLine(Files.createDirectories(folder.resolve("machine")));
            relay();
        }

        private static ServerSocket server() throws IOException {
            ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName(SECOND));
            server.setSoTimeout(Math.toIntExact(TIME.toMillis()));
            return server;
        }

        private static void probe() throws IOException {
            try (ServerSocket host = server()) {
                var answers = HostProbe.of(InetSocketAddress.createUnresolved("two.test", host.getLocalPort()), TIME);
                try (Socket connection = host.accept()) {
                    connection.getOutputStream().write(3);
                    assertThat(answers.join()).isTrue();
                }
            }
        }

        private static void directory() throws IOException {
            try (ServerSocket ldap = server();
                    Directory directory = new Directory(new DirectorySettings(
                            List.of(URI.create("ldap://two.test:" + ldap.getLocalPort())),
                            Optional.empty(),
                            "dc=test",
                            new DirectorySettings.DirectBind("{user}"),
                            Optional.empty()))) {
                var check = CompletableFuture.runAsync(() -> assertThatThrownBy(() -> directory.check("vera", "secret"))
                        .isInstanceOf(DirectoryException.class));
                ldap.accept().close();
                check.join();
            }
        }

        private static void https(TlsDirectory files) throws Exception {
            SiteAuthority.found(files, "bremen", "m1", List.of("two.test"), Instant.now());
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    new KeyManager[] {ReloadedTls.key(files.apiCertificate(), files.apiKey())},
                    new TrustManager[] {ReloadedTls.trust(files.authority())},
                    null);
            HttpsServer server = HttpsServer.create(new InetSocketAddress(SECOND, 0), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls));
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            server.start();
            try {
                int port = server.getAddress().getPort();
                assertThat(status(Optional.of(tls), "two.test:" + port)).isEqualTo(204);
                assertThatThrownBy(() -> status(Optional.of(tls), "other.test:" + port))
                        .as("the name is not in the certificate")
                        .isInstanceOf(SSLException.class);
                assertThatThrownBy(() -> status(Optional.empty(), "two.test:" + port))
                        .as("the system does not trust the CA")
                        .isInstanceOf(SSLException.class);
            } finally {
                server.stop(0);
            }
        }

        private static int status(Optional<SSLContext> tls, String server) throws IOException, InterruptedException {
            return new OutboundHttp(tls, TIME, 0, OutboundProxy.DIRECT)
                    .send(
                            HttpRequest.newBuilder(URI.create("https://" + server))
                                    .build(),
                            Optional.empty())
                    .status();
        }

        private static void brokerWithDebiansLine(Path root) {
            Run run = Run.of(("site create bremen --id m1 --address m1.corp.test --no-portal --dry-run --root " + root)
                    .split(" "));

            assertThat(run.out()).as(run.err()).contains("listen: 0.0.0.0:7400", "advertise: m1.corp.test:7400");
        }

        private static void relay() throws IOException {
            HostRouter router = new HostRouter(InetSocketAddress.createUnresolved("h1.test", 3389), new Open(), TIME);
            assertThat(way(router)).isEmpty();

            OwnHostsFile.write("127.0.0.2 h1.test", "127.0.0.3 h1.test");
            await().atMost(TIME).untilAsserted(() -> assertThat(way(router)).containsExactly("127.0.0.2", "127.0.0.3"));

            OwnHostsFile.write("127.0.0.4 h1.test");
            await().atMost(TIME).untilAsserted(() -> assertThat(way(router)).containsExactly("127.0.0.4"));
        }

        private static List<String> way(HostRouter router) {
            Direction direction = router.direct(
                            new Routing.Token("ticket"), new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                    .toCompletableFuture()
                    .join();
            return direction instanceof Direction.To to
                    ? to.way().addresses().stream()
                            .map(address ->
                                    ((InetSocketAddress) address).getAddress().getHostAddress())
                            .toList()
                    : List.of();
        }
    }

    private static final class Open implements TicketPolicy {

        @Override
        public CompletionStage<Admission> admit(String token, InetSocketAddress client) {
            return CompletableFuture.completedFuture(new Admission.Admitted("s-1-0", wasAnswered -> {}));
        }

        @Override
        public void turnedAway(String token) {}
    }
}
