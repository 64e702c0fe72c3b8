package io.usher.node.gateway.portal.tunnel;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/** The packets of a client, as FreeRDP sends them. */
final class ClientBytes {
    static final Buffer HANDSHAKE = handshake(2);
    static final Buffer AUTHORIZE = packet(6, Buffer.buffer(new byte[2]).appendBuffer(text("laptop")));
    static final Buffer KEEP_ALIVE = packet(13, Buffer.buffer());
    static final Buffer CLOSE = packet(16, Buffer.buffer().appendIntLE(0));

    private ClientBytes() {}

    static Buffer handshake(int authentication) {
        return packet(1, Buffer.buffer().appendIntLE(1).appendUnsignedShortLE(authentication));
    }

    static Buffer createTunnel(String token) {
        return packet(4, Buffer.buffer().appendIntLE(0x3f).appendIntLE(1).appendBuffer(text(token)));
    }

    static Buffer createChannel(String host, int port) {
        Buffer body = Buffer.buffer().appendUnsignedShortLE(1).appendUnsignedShortLE(port);
        return packet(8, body.appendUnsignedShortLE(3).appendBuffer(text(host)));
    }

    static Buffer data(byte[] bytes) {
        return packet(10, Buffer.buffer().appendUnsignedShortLE(bytes.length).appendBytes(bytes));
    }

    static Buffer packet(int type, Buffer body) {
        return Buffer.buffer().appendIntLE(type).appendIntLE(8 + body.length()).appendBuffer(body);
    }

    private static Buffer text(String text) {
        byte[] bytes = (text + "\0").getBytes(StandardCharsets.UTF_16LE);
        return Buffer.buffer().appendUnsignedShortLE(bytes.length).appendBytes(bytes);
    }
}
