package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;

/**
 * A piece of a message on a static virtual channel (MS-RDPBCGR 2.2.6.1).
 *
 * @param total the length of the whole message
 * @param data a view of the packet
 */
record Chunk(int channel, int total, int flags, Buffer data) {
    private static final int HEADER = 8;
    private static final int FIRST = 1;
    private static final int LAST = 2;
    /** The third byte of the flags. */
    private static final int COMPRESSION = 0xff0000;

    /** @throws IndexOutOfBoundsException if the Send Data Request or Indication is too short */
    static Chunk of(Buffer packet) {
        int header = PacketEdits.payload(packet);
        return new Chunk(
                packet.getUnsignedShort(PacketEdits.CHANNEL),
                packet.getIntLE(header),
                packet.getIntLE(header + Integer.BYTES),
                packet.slice(header + HEADER, packet.length()));
    }

    /** Returns the same Send Data Request with another, whole message. */
    static Buffer replace(Buffer packet, Buffer message) {
        return PacketEdits.withPayload(
                packet,
                Buffer.buffer()
                        .appendIntLE(message.length())
                        .appendIntLE(FIRST | LAST)
                        .appendBuffer(message));
    }

    boolean isFirst() {
        return (flags & FIRST) != 0;
    }

    boolean isLast() {
        return (flags & LAST) != 0;
    }

    /** What is compressed cannot be checked. */
    boolean isCompressed() {
        return (flags & COMPRESSION) != 0;
    }

    /** Whether it is a whole message that can be read. */
    boolean isWhole() {
        return isFirst() && isLast() && !isCompressed() && total == data.length();
    }
}
