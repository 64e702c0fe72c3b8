package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Joins the slow-path packets that are read in one turn of the event loop, after the first two, into one message. xrdp
 * sends files and the graphics pipeline in TLS records of 1,600 bytes, and a browser spends more time on each WebSocket
 * message than on its content. Never waits for more data, so it adds no latency. Runs on the event loop.
 */
final class MessageBatcher {
    static final int FULL_BYTES = 48 * 1024;
    /** The start of a frame, and the first piece of its picture. */
    private static final int UNBATCHED_READS = 2;

    private final Executor afterThisTurn;
    private final Consumer<Buffer> send;
    private Buffer pending = Buffer.buffer();
    private int readsInTurn;

    MessageBatcher(Executor afterThisTurn, Consumer<Buffer> send) {
        this.afterThisTurn = afterThisTurn;
        this.send = send;
    }

    void add(Buffer bytes) {
        if (readsInTurn++ == 0) {
            afterThisTurn.execute(this::endTurn);
        }
        // The page measures the line by the time from a frame's first message to its last: see frame-pacer.js.
        if (readsInTurn <= UNBATCHED_READS || bytes.length() == 0 || !PacketSplitter.isTpkt(bytes)) {
            flush();
            send.accept(bytes);
        } else if (pending.appendBuffer(bytes).length() >= FULL_BYTES) {
            flush();
        }
    }

    private void endTurn() {
        readsInTurn = 0;
        flush();
    }

    void flush() {
        if (pending.length() > 0) {
            Buffer message = pending;
            pending = Buffer.buffer();
            send.accept(message);
        }
    }
}
