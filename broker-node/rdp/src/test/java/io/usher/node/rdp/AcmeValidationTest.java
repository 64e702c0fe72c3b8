package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.usher.node.pki.ChallengeCertificate;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.PemFiles;
import io.usher.node.tls.ReloadedTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The listener's part in the validations of an ACME CA. */
class AcmeValidationTest {
    private static final int PATIENCE_MILLIS = 30_000;

    private final List<String> asked = new CopyOnWriteArrayList<>();

    private Optional<SSLContext> challenge = Optional.empty();

    @TempDir
    private Path folder;

    private RdpListener listener(Duration firstPacket) throws Exception {
        AcmeResponder responder = name -> {
            asked.add(name);
            return CompletableFuture.completedStage(challenge);
        };
        return RdpListener.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new AcceptedClients(false, List.of()),
                new ListenerSettings.Limits(firstPacket, firstPacket, firstPacket, 8, 8, 8),
                8,
                new RdpListener.Destinations(
                        (routing, address) -> new CompletableFuture<>(),
                        Optional.of(new RdpListener.WebServer(
                                destination -> folder.resolve("web.sock"), responder, true, address -> false))));
    }

    private static void sendAndAwaitTheEnd(RdpListener listener, byte[] bytes, int length) throws Exception {
        try (Socket client =
                new Socket(listener.address().getAddress(), listener.address().getPort())) {
            client.setSoTimeout(PATIENCE_MILLIS);
            client.setTcpNoDelay(true);
            for (int i = 0; i < length; i++) {
                client.getOutputStream().write(bytes[i]);
            }
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        await().until(() -> listener.counters().waiting() == 0);
    }

    @Test
    void showsTheChallengeBeforeACaGivesUp() throws Exception {
        Credentials shown = ChallengeCertificate.of("desk.example", new byte[32], Instant.now());
        PemFiles.write(folder, "challenge", shown);
        Path certificate = folder.resolve("challenge.crt");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                new KeyManager[] {ReloadedTls.key(certificate, folder.resolve("challenge.key"))},
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
                null);
        challenge = Optional.of(tls);
        try (RdpListener listener = listener(Duration.ofMillis(PATIENCE_MILLIS));
                SSLSocket ca = (SSLSocket) tls.getSocketFactory().createSocket()) {
            SSLParameters parameters = ca.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName("desk.example")));
            parameters.setApplicationProtocols(new String[] {"acme-tls/1"});
            ca.setSSLParameters(parameters);
            ca.setSoTimeout(9_000);
            ca.connect(listener.address());

            ca.startHandshake();

            assertThat(ca.getApplicationProtocol()).isEqualTo("acme-tls/1");
            assertThat(ca.getSession().getPeerCertificates()).containsExactly(shown.certificate());
            await().until(() -> listener.counters().waiting() == 0);
        }
    }

    @Test
    void refusesANameWithoutAChallengeThatArrivesByteByByte() throws Exception {
        byte[] hello = ClientHelloTest.hello("desk.example", "acme-tls/1");
        try (RdpListener listener = listener(Duration.ofMillis(PATIENCE_MILLIS))) {
            sendAndAwaitTheEnd(listener, hello, hello.length);

            assertThat(asked).containsExactly("desk.example");
            assertThat(listener.counters().refusedTotal()).isEqualTo(Map.of("no_acme_challenge", 1L));
        }
    }

    @Test
    void givesUpOnAHelloThatStaysIncomplete() throws Exception {
        byte[] hello = ClientHelloTest.hello("desk.example", "acme-tls/1");
        try (RdpListener listener = listener(Duration.ofSeconds(1))) {
            sendAndAwaitTheEnd(listener, hello, 1);

            assertThat(listener.counters().refusedTotal()).isEqualTo(Map.of("first_packet_late", 1L));
        }
    }
}
