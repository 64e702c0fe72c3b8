package io.usher.node.wire.direct;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grpc.Status;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * A connection of HTTP/2 (RFC 9113) for one request at a time. It needs no flow control: it offers the largest windows,
 * and is replaced before the window of either side is full. Thread-safe only in {@link #close}.
 */
final class DirectConnection implements AutoCloseable {
    /** Every server takes frames of this size, and sends no larger ones unasked. */
    static final int FRAME_BYTES = 16_384;

    private static final int FIRST_WINDOW = 65_535;
    private static final int HEADER_BYTES = 1 << 20;
    /** Between calls nobody reads, and so nobody would notice that the server has gone. */
    private static final long IDLE_NANOS = 2_000_000_000L;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int CONTINUATION = 9;

    private static final int END_STREAM = 0x1;
    private static final int ACK = 0x1;
    private static final int END_HEADERS = 0x4;
    private static final int PADDED = 0x8;
    private static final int PRIORITY = 0x20;

    private static final short HEADER_TABLE_SIZE = 1;
    private static final short ENABLE_PUSH = 2;
    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int REFUSED_STREAM = 7;
    private static final int CANCEL = 8;

    private final Transport transport;
    private final int answerBytes;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private final DataInputStream in;
    private final OutputStream out;
    private int stream = -1;
    private long sent;
    private long received;
    private long lastUsed;
    private boolean isEnding;

    /** The headers and trailers of an answer together, and its body. */
    record Reply(Map<String, String> headers, ByteBuffer body) {}

    private record Frame(int type, int flags, int stream, ByteBuffer payload) {
        boolean has(int flag) {
            return (flags & flag) != 0;
        }

        /** Of a frame with data or headers: without padding and priority. */
        void addContentTo(ByteArrayOutputStream content) throws IOException {
            boolean isPadded = type != CONTINUATION && has(PADDED) && payload.hasRemaining();
            int begin = (isPadded ? 1 : 0) + (type == HEADERS && has(PRIORITY) ? 5 : 0);
            int end = payload.limit() - (isPadded ? payload.get(0) & 0xff : 0);
            if (end < begin) {
                throw new IOException("the server sent a malformed frame");
            }
            content.write(payload.array(), payload.arrayOffset() + begin, end - begin);
        }
    }

    /** @param answerBytes the largest body of an answer */
    DirectConnection(Transport transport, int answerBytes) {
        this.transport = transport;
        this.answerBytes = answerBytes;
        this.in = new DataInputStream(new BufferedInputStream(transport.input()));
        this.out = transport.output();
    }

    /** Returns when the server has sent its settings; with TLS both sides have accepted each other then. */
    void connect() throws IOException {
        transport.connect();
        unsent.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        ByteBuffer settings = ByteBuffer.allocate(18);
        settings.putShort(HEADER_TABLE_SIZE).putInt(0).putShort(ENABLE_PUSH).putInt(0);
        settings.putShort(INITIAL_WINDOW_SIZE).putInt(Integer.MAX_VALUE);
        write(SETTINGS, 0, 0, settings.array());
        write(
                WINDOW_UPDATE,
                0,
                0,
                ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE - FIRST_WINDOW).array());
        Frame first = read();
        if (first.type() != SETTINGS) {
            throw new IOException("the server does not begin with the settings of HTTP/2");
        }
        attend(first);
    }

    /** Whether another request can go over it. */
    boolean isUsable() {
        return !isEnding
                && sent + FRAME_BYTES <= FIRST_WINDOW
                && received + answerBytes < Integer.MAX_VALUE
                && System.nanoTime() - lastUsed < IDLE_NANOS;
    }

    /** Sends a request of one frame with headers and one with data, and reads the answer to its end. */
    Reply exchange(byte[] headers, byte[] body) throws IOException {
        stream += 2;
        sent += body.length;
        write(HEADERS, END_HEADERS, stream, headers);
        write(DATA, END_STREAM, stream, body);
        Map<String, String> answer = new HashMap<>();
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        long headerBytes = 0;
        boolean isEnded = false;
        while (!isEnded || block.size() > 0) {
            Frame frame = read();
            boolean isHeaders = frame.type() == HEADERS || frame.type() == CONTINUATION;
            if (frame.stream() != stream || !(isHeaders || frame.type() == DATA)) {
                attend(frame);
                continue;
            }
            frame.addContentTo(isHeaders ? block : data);
            headerBytes += isHeaders ? frame.payload().limit() : 0;
            if (data.size() > answerBytes || headerBytes > HEADER_BYTES) {
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription(
                                "the answer is larger than " + (isHeaders ? HEADER_BYTES : answerBytes) + " bytes")
                        .asRuntimeException();
            }
            if (isHeaders && frame.has(END_HEADERS)) {
                HeaderBlocks.read(block.toByteArray(), answer);
                block.reset();
            }
            isEnded |= frame.type() != CONTINUATION && frame.has(END_STREAM);
        }
        lastUsed = System.nanoTime();
        return new Reply(answer, ByteBuffer.wrap(data.toByteArray()));
    }

    /** Does what a frame asks for that is no part of the answer. */
    private void attend(Frame frame) throws IOException {
        ByteBuffer payload = frame.payload();
        if (frame.type() == SETTINGS && !frame.has(ACK)) {
            for (int at = 0; at + 6 <= payload.limit(); at += 6) {
                if (payload.getShort(at) == INITIAL_WINDOW_SIZE && payload.getInt(at + 2) < FRAME_BYTES) {
                    throw new IOException("the server's window is smaller than a frame");
                }
            }
            write(SETTINGS, ACK, 0, new byte[0]);
        } else if (frame.type() == PING && !frame.has(ACK)) {
            byte[] echo = new byte[payload.limit()];
            payload.get(echo);
            write(PING, ACK, 0, echo);
        } else if (frame.type() == GOAWAY && payload.limit() >= 4) {
            isEnding = true;
            if (payload.getInt(0) < stream) {
                throw new IOException("the server closes the connection");
            }
        } else if (frame.type() == RST_STREAM && frame.stream() == stream && payload.limit() == 4) {
            int code = payload.getInt(0);
            Status status =
                    code == REFUSED_STREAM ? Status.UNAVAILABLE : code == CANCEL ? Status.CANCELLED : Status.INTERNAL;
            throw status.withDescription("the server reset the call with code " + code)
                    .asRuntimeException();
        }
    }

    private void write(int type, int flags, int id, byte[] payload) {
        ByteBuffer head = ByteBuffer.allocate(9).putInt(payload.length << 8 | type);
        unsent.writeBytes(head.put((byte) flags).putInt(id).array());
        unsent.writeBytes(payload);
    }

    /** Sends what was written, and waits for the next frame. */
    private Frame read() throws IOException {
        if (unsent.size() > 0) {
            unsent.writeTo(out);
            unsent.reset();
            out.flush();
        }
        int lengthAndType = in.readInt();
        if (lengthAndType >>> 8 > FRAME_BYTES) {
            throw new IOException("the server sent a frame of more than " + FRAME_BYTES + " bytes");
        }
        byte[] payload = new byte[lengthAndType >>> 8];
        Frame frame = new Frame(
                lengthAndType & 0xff,
                in.readUnsignedByte(),
                in.readInt() & Integer.MAX_VALUE,
                ByteBuffer.wrap(payload));
        in.readFully(payload);
        received += payload.length;
        return frame;
    }

    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close a connection", e);
        }
    }
}
