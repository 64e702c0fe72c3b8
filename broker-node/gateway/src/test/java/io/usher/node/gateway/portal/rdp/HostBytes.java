package io.usher.node.gateway.portal.rdp;

import com.google.common.base.Splitter;
import io.vertx.core.buffer.Buffer;

/** What a host sends, as far as the gateway reads it. */
public final class HostBytes {

    private HostBytes() {}

    /** Returns a packet for each word. A number is the code of a Set Error Info PDU. */
    public static Buffer of(String script) {
        Buffer stream = Buffer.buffer();
        Splitter.on(' ').split(script).forEach(word -> stream.appendBuffer(packet(word)));
        return stream;
    }

    private static Buffer packet(String word) {
        return switch (word) {
            case "licensed" -> licensingError(7);
            case "unlicensed" -> licensingError(6);
            // Its length has the bit that marks a licensing packet.
            case "redirect" -> shareControl(10, Buffer.buffer(new byte[0x80]));
            case "demand" -> shareControl(0x11, Buffer.buffer(new byte[0x80]));
            case "active" -> of("licensed demand").appendBuffer(shareData(0x28, 0));
            case "logon" -> shareData(0x26, 1);
            case "logon-error" -> shareData(0x26, 3);
            case "ultimatum" -> BrowserBytes.tpkt(Buffer.buffer(new byte[] {0x21, (byte) 0x80}));
            // The content of these two looks like an error.
            case "picture" ->
                Buffer.buffer().appendMedium(0x8003 + of("9").length()).appendBuffer(of("9"));
            case "clipboard" -> of("9").setUnsignedShort(10, 1004);
            case "pointer" -> Buffer.buffer(new byte[] {0, 5, 5, 0, 0});
            case "garbage" -> Buffer.buffer(new byte[4]);
            default -> shareData(0x2f, Integer.decode(word));
        };
    }

    private static Buffer licensingError(int code) {
        return indication(Buffer.buffer()
                .appendIntLE(0x80)
                .appendIntLE(0x1003ff)
                .appendIntLE(code)
                .appendIntLE(2)
                .appendIntLE(4));
    }

    private static Buffer shareData(int type, int value) {
        return shareControl(0x17, Buffer.buffer(new byte[8]).appendIntLE(type).appendIntLE(value));
    }

    private static Buffer shareControl(int type, Buffer body) {
        return indication(Buffer.buffer()
                .appendUnsignedShortLE(6 + body.length())
                .appendIntLE(type)
                .appendBuffer(body));
    }

    private static Buffer indication(Buffer payload) {
        return BrowserBytes.data(payload).setByte(7, (byte) 0x68);
    }
}
