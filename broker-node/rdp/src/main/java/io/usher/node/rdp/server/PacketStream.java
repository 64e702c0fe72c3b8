package io.usher.node.rdp.server;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** An RDP connection as TPKT and fast-path packets, each of at most 64 KiB. One thread reads, and any may write. */
final class PacketStream {
    static final int TPKT = 3;
    static final int TPKT_HEADER = 4;

    private static final int FAST_PATH_ACTION = 3;
    /** One record of TLS. */
    private static final int BUFFER_BYTES = 16 << 10;

    private final DataInputStream in;
    private final OutputStream out;

    PacketStream(InputStream in, OutputStream out) {
        this.in = new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    }

    byte[] read() throws IOException {
        byte[] header = new byte[TPKT_HEADER];
        in.readFully(header, 0, 2);
        if (header[0] != TPKT && (header[0] & FAST_PATH_ACTION) != 0) {
            throw new ProtocolException("expected a TPKT or fast-path packet");
        }
        // The length of a fast-path packet takes two bytes if its top bit is set.
        int headerBytes = header[0] == TPKT ? TPKT_HEADER : header[1] < 0 ? 3 : 2;
        in.readFully(header, 2, headerBytes - 2);
        int length = switch (headerBytes) {
            case TPKT_HEADER -> ByteBuffer.wrap(header).getChar(2);
            case 3 -> ByteBuffer.wrap(header).getChar(1) & 0x7fff;
            default -> header[1];
        };
        if (length <= headerBytes) {
            throw new ProtocolException("expected a packet that is longer than its header");
        }
        byte[] packet = Arrays.copyOf(header, length);
        in.readFully(packet, headerBytes, length - headerBytes);
        return packet;
    }

    /** Whether part of another packet has arrived. */
    boolean hasMore() throws IOException {
        return in.available() > 0;
    }

    /** Keeps a packet until the buffer is full or flushed. */
    synchronized void add(byte[] packet) throws IOException {
        out.write(packet);
    }

    synchronized void flush() throws IOException {
        out.flush();
    }

    void send(byte[] packet) throws IOException {
        add(packet);
        flush();
    }
}
