package io.usher.node.gateway.portal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The portal believes the headers of the proxies that it was told about, and of nobody else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class ReverseProxyTest {
    private static final String PROXY = "127.0.0.2";
    private static final String NO_PROXY = "127.0.0.3";

    private PortalFixture portal;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        portal = new PortalFixture(folder, tls -> "portal.proxies: [" + PROXY + ", 10.0.0.0/8]\n");
    }

    @AfterAll
    void stop() throws IOException {
        portal.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.2 | 192.0.2.7                        | 192.0.2.7
            127.0.0.2 | 10.1.1.1, 192.0.2.7, 10.0.0.5    | 192.0.2.7
            127.0.0.2 | nonsense, 192.0.2.7:50123        | 192.0.2.7
            127.0.0.2 | 2001:db8:1:2:3:4:5:6             | 2001:db8:1:2:3:4:5:6
            127.0.0.2 | 10.1.1.1                         | 10.1.1.1
            127.0.0.3 | 192.0.2.7                        | 127.0.0.3
            """)
    void theClientIsTheLastAddressThatIsNoProxy(String peer, String header, String client) throws IOException {
        portal.site.begun.clear();

        signIn(peer, "desk.example", "X-Forwarded-For: " + header + "\r\n");

        assertThat(portal.site.begun)
                .singleElement()
                .satisfies(attempt -> assertThat(attempt.getClientAddress()).isEqualTo(client));
    }

    @Test
    void aProxyThatNamesNoClientIsRefused() throws IOException {
        assertThat(signIn(PROXY, "desk.example", "")).contains(" 403 ", "X-Forwarded-For");
        assertThat(signIn(PROXY, "desk.example", "X-Forwarded-For: 192.0.2.7, unknown\r\n"))
                .contains(" 403 ");
    }

    @Test
    void onlyTheDefaultPortMayBeAddedToTheHost() throws IOException {
        assertThat(signIn(NO_PROXY, "Desk.example:443", "")).contains(" 200 ");
        assertThat(signIn(NO_PROXY, "desk.example:8443", "")).contains(" 403 ");
    }

    @Test
    void plainHttpIsRedirectedUnlessThatWouldNeverEnd() throws IOException {
        String request = "GET /console/?a=b HTTP/1.1\r\nHost: desk.example:8443\r\n";

        assertThat(exchange(SocketFactory.getDefault(), NO_PROXY, request + "\r\n"))
                .contains(" 302 ", "location: https://desk.example:8443/console/?a=b\r\n");
        assertThat(exchange(SocketFactory.getDefault(), PROXY, request + "X-Forwarded-Proto: https\r\n\r\n"))
                .isEmpty();
        assertThat(exchange(SocketFactory.getDefault(), NO_PROXY, "GET / HTTP/1.1\r\nHost: a@b/c\r\n\r\n"))
                .isEmpty();
    }

    /** In HTTP/1.0, as nginx does by default. */
    private String signIn(String peer, String host, String headers) throws IOException {
        String body = "{\"user\": \"alice\", \"password\": \"" + FakeSite.PASSWORD + "\"}";
        return exchange(
                portal.tls.getSocketFactory(),
                peer,
                "POST /api/sign-in HTTP/1.0\r\nHost: " + host + "\r\nOrigin: https://desk.example\r\n" + headers
                        + "Content-Type: application/json\r\nContent-Length: " + body.getBytes(UTF_8).length
                        + "\r\n\r\n" + body);
    }

    private String exchange(SocketFactory sockets, String peer, String request) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", portal.port, InetAddress.getByName(peer), 0)) {
            socket.setSoTimeout(PortalFixture.TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
