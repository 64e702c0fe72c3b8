package io.usher.node.gateway.portal;

import io.usher.node.process.WarmUp;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Opens pages and WebSockets at the portal's private socket, each with a full TLS handshake. A standby gateway has no
 * visitors until those of a failed one arrive all at once. No route that it uses calls a broker or has a metric.
 */
final class PortalWarmUp implements WarmUp.Exercise {

    /** The JVM compiles a method after some hundred calls. */
    private static final int ROUNDS = 30;

    private static final int VISITS_PER_ROUND = 4;
    private static final long TIMEOUT_SECONDS = 30;
    private static final String PROXY_HEADER = "PROXY TCP4 127.0.0.1 127.0.0.1 1 1\r\n";
    private static final String PAGE = """
            GET /desktop.js HTTP/1.1\r
            Host: localhost\r
            Connection: close\r
            \r
            """;
    private static final String UPGRADE = """
            GET /api/heartbeat HTTP/1.1\r
            Host: localhost\r
            Origin: https://localhost\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            \r
            """;

    /** An empty text frame and a close frame, each with a mask of zeros. */
    private static final byte[] FRAMES = HexFormat.of().parseHex("818000000000" + "888000000000");

    private final NetClient client;
    private final SocketAddress socket;
    private int connections;

    PortalWarmUp(Vertx vertx, Path socket) {
        this.client = vertx.createNetClient();
        this.socket = SocketAddress.domainSocketAddress(socket.toString());
    }

    @Override
    public int rounds() {
        return ROUNDS;
    }

    @Override
    public void round() throws IOException, TimeoutException {
        for (int i = 0; i < VISITS_PER_ROUND; i++) {
            visit(PAGE, "HTTP/1.1 200");
            visit(UPGRADE, "HTTP/1.1 101");
        }
    }

    private void visit(String request, String expected) throws IOException, TimeoutException {
        // Only this process can open the socket, and nothing secret is sent. A new name prevents TLS resumption.
        ClientSSLOptions anyCertificate =
                new ClientSSLOptions().setTrustAll(true).setHostnameVerificationAlgorithm("");
        String name = "visitor-" + ++connections + ".invalid";
        Buffer response = client.connect(socket)
                .compose(connection -> connection
                        .write(PROXY_HEADER)
                        .compose(written -> connection.upgradeToSsl(anyCertificate, name))
                        .compose(secured -> exchange(connection, request)))
                .await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        String status = response.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .findFirst()
                .orElse("");
        if (!status.startsWith(expected)) {
            throw new IOException("expected " + expected + " from the portal, found '" + status + "'");
        }
    }

    /** Returns all that the portal has sent when it closes the connection. */
    private static Future<Buffer> exchange(NetSocket connection, String request) {
        Promise<Buffer> closed = Promise.promise();
        Buffer response = Buffer.buffer();
        connection.exceptionHandler(closed::tryFail).closeHandler(end -> closed.tryComplete(response));
        connection.handler(received -> {
            if (response.length() == 0 && request.equals(UPGRADE)) {
                connection.write(Buffer.buffer(FRAMES));
            }
            response.appendBuffer(received);
        });
        return connection.write(request).compose(written -> closed.future());
    }

    @Override
    public void close() {
        client.close();
    }
}
