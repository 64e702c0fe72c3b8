package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Splits one direction of an RDP connection into TPKT and fast-path packets. Holds one packet at most, 64 KiB. */
final class PacketSplitter {
    private static final int TPKT_VERSION = 3;
    private static final int TPKT_HEADER = 4;
    private static final int FAST_PATH_ACTION = 3;
    private static final int UNKNOWN = -1;

    private Buffer packet = Buffer.buffer();
    /** The bytes of the packet that are yet to come; unknown until its header is complete. */
    private int missing = UNKNOWN;

    /**
     * Takes the next bytes, and returns the packets that they complete.
     *
     * @param edit returns the replacement of a packet
     * @throws RelayException if the bytes are not RDP, or {@code edit} reads past the end of a packet
     */
    Buffer rewrite(Buffer bytes, UnaryOperator<Buffer> edit) {
        Buffer out = Buffer.buffer(bytes.length());
        split(bytes, true, whole -> out.appendBuffer(edit.apply(whole)));
        return out;
    }

    /**
     * Takes the next bytes, and shows the TPKT packets that they complete. Of a fast-path packet, which carries the
     * picture, only the length is read.
     *
     * @throws RelayException if the bytes are not RDP, or {@code reader} reads past the end of a packet
     */
    void inspect(Buffer bytes, Consumer<Buffer> reader) {
        split(bytes, false, reader);
    }

    private void split(Buffer bytes, boolean keepsFastPath, Consumer<Buffer> consumer) {
        int at = 0;
        while (at < bytes.length()) {
            if (missing == UNKNOWN) {
                missing = bodyLength(packet.appendByte(bytes.getByte(at++)));
                continue;
            }
            boolean isKept = keepsFastPath || isTpkt(packet);
            int count = Math.min(missing, bytes.length() - at);
            if (isKept) {
                packet.appendBuffer(bytes, at, count);
            }
            at += count;
            missing -= count;
            if (missing == 0) {
                if (isKept) {
                    deliver(consumer);
                }
                packet = Buffer.buffer(TPKT_HEADER);
                missing = UNKNOWN;
            }
        }
    }

    private void deliver(Consumer<Buffer> consumer) {
        try {
            // A slice can be neither read nor written past its end.
            consumer.accept(packet.slice());
        } catch (IndexOutOfBoundsException e) {
            throw RelayException.malformed("a packet that matches its length fields");
        }
    }

    private static int bodyLength(Buffer header) {
        int length;
        if (isTpkt(header)) {
            length = header.length() == TPKT_HEADER ? header.getUnsignedShort(2) : UNKNOWN;
        } else if ((header.getByte(0) & FAST_PATH_ACTION) == 0) {
            length = fastPathLength(header);
        } else {
            throw RelayException.malformed("a TPKT or fast-path packet");
        }
        if (length != UNKNOWN && length <= header.length()) {
            throw RelayException.malformed("a packet that is longer than its header");
        }
        return length == UNKNOWN ? UNKNOWN : length - header.length();
    }

    /** The length takes one byte, or two if the top bit is set. */
    private static int fastPathLength(Buffer header) {
        return switch (header.length()) {
            case 1 -> UNKNOWN;
            case 2 -> header.getByte(1) < 0 ? UNKNOWN : header.getByte(1);
            default -> header.getUnsignedShort(1) & 0x7fff;
        };
    }

    static boolean isTpkt(Buffer packet) {
        return packet.getByte(0) == TPKT_VERSION;
    }
}
