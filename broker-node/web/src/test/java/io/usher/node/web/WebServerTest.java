package io.usher.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.node.pki.Purpose;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits on connections and slow clients, certificate reloading, and stopping. */
class WebServerTest {

    private static final String GET = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String LAST_GET = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Handler<HttpServerRequest> OK =
            request -> request.response().end("ok");

    private final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @Test
    void countsConnectionsBeforeTheirHandshake() throws Exception {
        CertificateHolders holders = new CertificateHolders(folder);
        holders.issue("broker", Purpose.SERVER);
        WebServer server = open(tls(holders), LONG, LONG, OK);
        List<Socket> silent = new ArrayList<>();

        // On a slow machine the handshake timeout may make room again before the check.
        await().atMost(WAIT.multipliedBy(3)).pollInterval(SHORT).untilAsserted(() -> {
            for (int i = 0; i < LimitedTransport.MAX_CONNECTIONS; i++) {
                silent.add(connect(server));
            }
            assertThatThrownBy(() -> serverCertificate(holders, server)).isInstanceOf(IOException.class);
        });

        for (Socket socket : silent) {
            socket.close();
        }
        await().atMost(WAIT).ignoreExceptions().untilAsserted(() -> serverCertificate(holders, server));
    }

    @Test
    void presentsAReplacedCertificate() throws Exception {
        CertificateHolders holders = new CertificateHolders(folder);
        holders.issue("broker", Purpose.SERVER);
        WebServer server = open(tls(holders), LONG, LONG, OK);
        Certificate first = serverCertificate(holders, server);

        Files.delete(holders.path("broker.crt"));
        Files.delete(holders.path("broker.key"));
        holders.issue("broker", Purpose.SERVER);

        await().atMost(WAIT).until(() -> !serverCertificate(holders, server).equals(first));
    }

    @Test
    void closesAConnectionWhoseRequestTrickles() throws Exception {
        Socket client = connect(open(Optional.empty(), SHORT, LONG, OK));
        send(client, GET);
        assertThat(client.getInputStream().read()).isEqualTo('H');
        send(client, "GET / HTTP/1.1\r\nX-Slow: ");

        await().atMost(WAIT)
                .untilAsserted(() -> assertThatThrownBy(() -> send(client, "x")).isInstanceOf(IOException.class));
    }

    @Test
    void letsAHandlerTakeLongerThanTheTimeoutsAndThenClosesTheIdleConnection() throws Exception {
        Socket client = connect(open(Optional.empty(), SHORT, SHORT, request -> {
            var _ = WebServer.eventLoop(request)
                    .schedule(() -> OK.handle(request), 2 * SHORT.toMillis(), TimeUnit.MILLISECONDS);
        }));

        send(client, GET);

        assertThat(readAll(client)).startsWith("HTTP/1.1 200").endsWith("ok");
    }

    @Test
    void stopsAnsweringAClientThatReadsNothingAndClosesItsConnection() throws Exception {
        Buffer large = Buffer.buffer(new byte[1 << 20]);
        AtomicInteger answered = new AtomicInteger();
        CompletableFuture<Integer> answeredAtClose = new CompletableFuture<>();
        Socket client = connect(open(Optional.empty(), SHORT, SHORT, request -> {
            request.connection().closeHandler(closed -> answeredAtClose.complete(answered.get()));
            answered.incrementAndGet();
            request.response().end(large);
        }));

        send(client, GET.repeat(200));

        assertThat(answeredAtClose).succeedsWithin(WAIT).matches(count -> count < 100);
    }

    @Test
    void keepsOpenConnectionsWhenItStopsAccepting() throws Exception {
        WebServer server = open(Optional.empty(), LONG, LONG, OK);
        Socket client = connect(server);
        send(client, GET);
        assertThat(client.getInputStream().read()).isEqualTo('H');
        InetSocketAddress address = server.address();

        server.stopAccepting();

        await().atMost(WAIT)
                .untilAsserted(() -> assertThatThrownBy(() -> connect(address)).isInstanceOf(ConnectException.class));
        send(client, LAST_GET);
        assertThat(readAll(client)).contains("HTTP/1.1 200");
    }

    @Test
    void namesItsThreadsAndEndsThemAlsoIfThePortIsTaken() throws Exception {
        WebServer server = open(Optional.empty(), LONG, LONG, OK);
        WebServer.Settings taken = new WebServer.Settings("webtest", server.address(), Optional.empty(), 2, LONG, LONG);
        assertThat(threads()).contains("webtest-eventloop-thread-0");

        assertThatThrownBy(() -> WebServer.open(taken, vertx -> OK)).isInstanceOf(BindException.class);
        server.close();

        await().atMost(WAIT).until(() -> threads().isEmpty());
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("webtest"))
                .toList();
    }

    private WebServer open(
            Optional<WebServer.Tls> tls, Duration request, Duration idle, Handler<HttpServerRequest> handler)
            throws IOException {
        InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        WebServer server =
                WebServer.open(new WebServer.Settings("webtest", anywhere, tls, 2, request, idle), vertx -> handler);
        opened.add(server);
        return server;
    }

    private static Optional<WebServer.Tls> tls(CertificateHolders holders) {
        return Optional.of(
                new WebServer.Tls(holders.path("broker.crt"), holders.path("broker.key"), Optional.empty(), false));
    }

    /** Makes a request on a new connection. */
    private static Certificate serverCertificate(CertificateHolders holders, WebServer server) throws Exception {
        URI address = URI.create("https://localhost:" + server.address().getPort());
        return holders.client(Optional.empty())
                .send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding())
                .sslSession()
                .orElseThrow()
                .getPeerCertificates()[0];
    }

    private Socket connect(WebServer server) throws IOException {
        return connect(server.address());
    }

    private Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        opened.add(socket);
        socket.setSoTimeout((int) WAIT.toMillis());
        return socket;
    }

    private static void send(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String readAll(Socket client) throws IOException {
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
