package io.usher.node.oidc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.web.OutboundProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Issuers that do not do as they should. */
class ProviderTest {

    @Test
    void givesUpOnAnIssuerThatStopsInTheMiddleOfAnAnswer() throws Exception {
        try (ServerSocket issuer = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            URI uri = URI.create("http://127.0.0.1:" + issuer.getLocalPort());
            OidcSettings settings = new OidcSettings(uri, "usher", Optional.empty(), "sub", "groups");
            CompletableFuture<Socket> connection = CompletableFuture.supplyAsync(() -> beginToAnswer(issuer));

            assertThatThrownBy(() -> new Provider(settings, Duration.ofSeconds(1), OutboundProxy.DIRECT).fetchKeys())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("did not respond within 1000 ms");

            connection.join().close();
        }
    }

    private static Socket beginToAnswer(ServerSocket issuer) {
        try {
            Socket connection = issuer.accept();
            connection
                    .getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{".getBytes(StandardCharsets.US_ASCII));
            return connection;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
