package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** The static channel between a tab and its session helper, which gnome-remote-desktop would not pass on. */
final class HelperChannel {
    static final String NAME = "usher";

    /** Length and flags (2.2.6.1.1). */
    private static final int CHUNK_HEADER = 8;

    private static final int FIRST_AND_LAST = 3;
    private static final int CHUNK_BYTES = 1600;
    /** More than a tab sends unanswered, so that a slow disk does not hold up its keys. */
    private static final int MAX_WAITING_CHUNKS = 3000;

    private static final int CHUNKS_AT_ONCE = 10;

    private final int channel;
    private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(MAX_WAITING_CHUNKS);

    HelperChannel(int channel) {
        this.channel = channel;
    }

    /** Returns whether a packet with data of the client belongs to this channel. */
    boolean take(byte[] packet) throws ProtocolException, InterruptedException {
        if (Mcs.channel(packet) != channel) {
            return false;
        }
        ByteBuf chunk = Mcs.payload(packet).skipBytes(CHUNK_HEADER);
        if (chunk.readableBytes() > CHUNK_BYTES) {
            throw new ProtocolException("expected chunks of at most " + CHUNK_BYTES + " bytes");
        }
        waiting.put(ByteBufUtil.getBytes(chunk));
        return true;
    }

    /** Runs until the connection ends. */
    void passTo(OutputStream helper) throws IOException, InterruptedException {
        while (true) {
            helper.write(waiting.take());
        }
    }

    /** Runs until the connection ends. Both ends read the channel as a stream, so each chunk is a message. */
    void passFrom(InputStream helper, PacketStream client) throws IOException {
        byte[] bytes = new byte[CHUNKS_AT_ONCE * CHUNK_BYTES];
        for (int count = helper.read(bytes); count > 0; count = helper.read(bytes)) {
            for (int at = 0; at < count; at += CHUNK_BYTES) {
                int length = Math.min(CHUNK_BYTES, count - at);
                ByteBuf chunk = Unpooled.buffer(CHUNK_HEADER + length)
                        .writeIntLE(length)
                        .writeIntLE(FIRST_AND_LAST);
                client.add(Mcs.ofServer(channel, chunk.writeBytes(bytes, at, length)));
            }
            client.flush();
        }
    }
}
