package io.usher.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.HttpProxySection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SecurityIT sends requests through a real Squid. */
class OutboundProxyTest {
    private static final ConfigValues VALUES = ConfigValues.NONE
            .with(HttpProxySection.URL, "http://proxy.corp.example:3128")
            .with(HttpProxySection.BYPASS, "*.corp.example", "192.0.2.7");

    @ParameterizedTest
    @CsvSource({
        "login.example, HTTP",
        "notcorp.example, HTTP",
        "192.0.2.70, HTTP",
        "corp.example, DIRECT",
        "Login.CORP.example, DIRECT",
        "192.0.2.7, DIRECT",
        "localhost, DIRECT",
        "[::1], DIRECT"
    })
    void onlyLoopbackAndTheListedHostsBypassIt(String host, Proxy.Type expected) {
        OutboundProxy proxy = new OutboundProxy(() -> CompletableFuture.completedFuture(VALUES));

        assertThat(proxy.select(URI.create("https://" + host + "/")))
                .extracting(Proxy::type)
                .containsExactly(expected);
    }

    @Test
    void aFailureAtTheProxyIsNotTakenForOneOfTheServer() throws IOException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("https://login.invalid/")).build();
        OutboundHttp http;
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            http = new OutboundHttp(Optional.empty(), Duration.ofMinutes(1), 0, ProxySelector.of((InetSocketAddress)
                    proxy.getLocalSocketAddress()));
            CompletableFuture<Void> refusal = CompletableFuture.runAsync(() -> refuseOnce(proxy));

            assertThatThrownBy(() -> http.send(request, Optional.empty()))
                    .hasMessageContaining("refused the connection with status 407");
            refusal.join();
        }

        assertThatThrownBy(() -> http.send(request, Optional.empty())).hasMessageContaining("cannot be reached");
    }

    private static void refuseOnce(ServerSocket proxy) {
        try (Socket client = proxy.accept()) {
            client.getOutputStream()
                    .write("HTTP/1.1 407 No\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            // The client may reset the connection.
            assertThat(e).isInstanceOf(SocketException.class);
        }
    }
}
