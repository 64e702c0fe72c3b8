package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;

/**
 * Notices a client that asks for fewer monitors (MS-RDPEDISP 2.2.2.2). It has to connect again instead.
 *
 * <p>Defect: GNOME Shell 48 crashes, with all of the user's work, when one of two virtual monitors is removed. It
 * survives losing both. Remove when no supported release crashes.
 */
final class MonitorCount {
    private static final int CHUNK_HEADER = 8;
    private static final int DYNAMIC_DATA = 3;
    private static final int MONITOR_LAYOUT = 2;
    private static final int LAYOUT_HEADER = 16;
    private static final int MONITOR_BYTES = 40;

    private int count;

    MonitorCount(int atFirst) {
        count = atFirst;
    }

    /** Takes a payload of the client on the carrier of dynamic channels. Its lengths tell a layout from other data. */
    boolean drops(ByteBuf chunk) {
        int header = chunk.skipBytes(CHUNK_HEADER).readUnsignedByte();
        int start = chunk.readerIndex() + (1 << (header & 3));
        int length = chunk.writerIndex() - start;
        if (header >> 4 != DYNAMIC_DATA
                || length < LAYOUT_HEADER
                || chunk.getIntLE(start) != MONITOR_LAYOUT
                || chunk.getIntLE(start + Integer.BYTES) != length
                || chunk.getIntLE(start + Long.BYTES) != MONITOR_BYTES) {
            return false;
        }
        int before = count;
        count = (length - LAYOUT_HEADER) / MONITOR_BYTES;
        return count < before;
    }
}
