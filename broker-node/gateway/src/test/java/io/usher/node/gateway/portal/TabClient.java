package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.gateway.portal.rdp.BrowserBytes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The WebSocket of a desktop's page. */
final class TabClient implements WebSocket.Listener {
    final CompletableFuture<String> reason = new CompletableFuture<>();
    final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    final AtomicLong received = new AtomicLong();
    final AtomicBoolean isReading = new AtomicBoolean(true);
    final WebSocket socket;

    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    TabClient(HttpClient browser, int port, String origin, String cookie) {
        socket = browser.newWebSocketBuilder()
                .header("origin", origin)
                .header("cookie", cookie)
                .buildAsync(URI.create("wss://127.0.0.1:" + port + "/api/desktop"), this)
                .join();
    }

    void send(byte[] message) {
        socket.sendBinary(ByteBuffer.wrap(message), true).join();
    }

    void connect() {
        assertThat(answered).succeedsWithin(Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS));
        send(BrowserBytes.sequence().getBytes());
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        received.addAndGet(data.remaining());
        if (last) {
            answered.complete(true);
        }
        if (isReading.get()) {
            from.request(1);
        }
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
        // Other texts are heartbeats, and the description of the host.
        if (!text.isEmpty() && text.charAt(0) != '{') {
            reason.complete(text.toString());
        }
        from.request(1);
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int status, String text) {
        closed.complete(true);
        return closed;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        closed.complete(true);
    }
}
