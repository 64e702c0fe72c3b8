package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Joins the slow-path packets that are read in one turn of the event loop into one message. xrdp sends a file in TLS
 * records of 1,600 bytes, and a browser spends more time on each WebSocket message than on its content. Never waits for
 * more data, so it adds no latency. Runs on the event loop.
 */
final class MessageBatcher {
    static final int FULL_BYTES = 48 * 1024;

    private final Executor afterThisTurn;
    private final Consumer<Buffer> send;
    private Buffer pending = Buffer.buffer();

    MessageBatcher(Executor afterThisTurn, Consumer<Buffer> send) {
        this.afterThisTurn = afterThisTurn;
        this.send = send;
    }

    void add(Buffer bytes) {
        if (bytes.length() == 0 || !PacketSplitter.isTpkt(bytes)) {
            // The page measures the line by the time from a frame's first message to its last: see frame-acks.js.
            flush();
            send.accept(bytes);
            return;
        }
        if (pending.length() == 0) {
            afterThisTurn.execute(this::flush);
        }
        if (pending.appendBuffer(bytes).length() >= FULL_BYTES) {
            flush();
        }
    }

    void flush() {
        if (pending.length() > 0) {
            Buffer message = pending;
            pending = Buffer.buffer();
            send.accept(message);
        }
    }
}
