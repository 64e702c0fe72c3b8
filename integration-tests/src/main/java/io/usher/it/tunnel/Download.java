package io.usher.it.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.usher.node.rdp.FirstPacket;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;

/** A client's connection to the {@link ScreenSource}, directly or in a tunnel, which counts the bytes that arrive. */
public final class Download implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int HEADER_BYTES = 8;
    private static final int DATA = 10;
    private static final int SHORT_FRAME_BYTES = 125;
    private static final byte[] FIRST_PACKET = FirstPacket.offeringTls("Cookie: mstshash=bench");

    /** What surrounds the bytes. */
    public enum Framing {
        NONE,
        WEBSOCKET,
        TWO_CONNECTIONS
    }

    private final Framing framing;
    private final Socket socket;
    private final Socket sending;
    private final DataInputStream in;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private Download(SocketFactory sockets, int port, Framing framing) throws IOException {
        this.framing = framing;
        this.socket = sockets.createSocket("127.0.0.1", port);
        this.sending = framing == Framing.TWO_CONNECTIONS ? sockets.createSocket("127.0.0.1", port) : socket;
        socket.setSoTimeout(TIMEOUT_MILLIS);
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
    }

    static Download direct(SocketFactory sockets, int port) throws IOException {
        Download download = new Download(sockets, port, Framing.NONE);
        download.socket.getOutputStream().write(FIRST_PACKET);
        return download;
    }

    /** Goes through the handshake, the token, the authorization and the channel of MS-TSGU. */
    public static Download tunnelled(SocketFactory sockets, int port, Framing framing, String token)
            throws IOException {
        Download download = new Download(sockets, port, framing);
        download.openTransport();
        byte[] text = token.getBytes(StandardCharsets.UTF_16LE);
        download.call(1, Unpooled.buffer().writeIntLE(1).writeShortLE(2), 0);
        download.call(4, Unpooled.buffer().writeIntLE(0).writeIntLE(1).writeBytes(counted(text)), 2);
        download.call(6, Unpooled.buffer().writeZero(4), 0);
        download.call(8, Unpooled.buffer().writeZero(8), 0);
        download.send(DATA, counted(FIRST_PACKET));
        return download;
    }

    private static ByteBuf counted(byte[] bytes) {
        return Unpooled.buffer().writeShortLE(bytes.length).writeBytes(bytes);
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    private void openTransport() throws IOException {
        String head =
                " /remoteDesktopGateway/ HTTP/1.1\r\nHost: bench\r\nRDG-Connection-Id: " + UUID.randomUUID() + "\r\n";
        String upgrade = framing == Framing.WEBSOCKET ? "Upgrade: websocket\r\nSec-WebSocket-Key: bench\r\n" : "";
        write(socket, ascii("RDG_OUT_DATA" + head + upgrade + "\r\n"));
        StringBuilder response = new StringBuilder();
        while (response.indexOf("\r\n\r\n") < 0) {
            response.append((char) in.readUnsignedByte());
        }
        if (framing == Framing.TWO_CONNECTIONS) {
            in.readFully(buffer.array(), 0, 10);
            write(sending, ascii("RDG_IN_DATA" + head + "Transfer-Encoding: chunked\r\n\r\n"));
        }
    }

    private void call(int type, ByteBuf body, int resultOffset) throws IOException {
        send(type, body);
        readPacket();
        int result = buffer.getInt(HEADER_BYTES + resultOffset);
        if (result != 0) {
            throw new IOException("the gateway answered packet " + type + " with " + Integer.toHexString(result));
        }
    }

    private void send(int type, ByteBuf body) throws IOException {
        int length = HEADER_BYTES + body.readableBytes();
        ByteBuf packet = Unpooled.buffer().writeIntLE(type).writeIntLE(length).writeBytes(body);
        if (framing == Framing.TWO_CONNECTIONS) {
            write(
                    sending,
                    ascii(Integer.toHexString(length) + "\r\n")
                            .writeBytes(packet)
                            .writeBytes(ascii("\r\n")));
        } else {
            // A binary frame with a mask of zeros.
            ByteBuf frame = length <= SHORT_FRAME_BYTES
                    ? Unpooled.buffer().writeShort(0x8280 | length)
                    : Unpooled.buffer().writeShort(0x82FE).writeShort(length);
            write(sending, frame.writeInt(0).writeBytes(packet));
        }
    }

    private static void write(Socket to, ByteBuf bytes) throws IOException {
        to.getOutputStream().write(ByteBufUtil.getBytes(bytes));
    }

    /** Reads a packet into the buffer, and returns its length. */
    private int readPacket() throws IOException {
        if (framing == Framing.WEBSOCKET && (in.readUnsignedShort() & 0x7F) > SHORT_FRAME_BYTES) {
            in.readUnsignedShort();
        }
        in.readFully(buffer.array(), 0, HEADER_BYTES);
        int length = buffer.getInt(Integer.BYTES);
        in.readFully(buffer.array(), HEADER_BYTES, length - HEADER_BYTES);
        return length;
    }

    /** Waits for the host's next bytes in a tunnel. */
    public void awaitData() throws IOException {
        do {
            readPacket();
        } while (buffer.getInt(0) != DATA);
    }

    /** Reads for a time, and returns the number of the host's bytes, without framing. */
    long readFor(Duration time) throws IOException {
        long end = System.nanoTime() + time.toNanos();
        long bytes = 0;
        while (System.nanoTime() - end < 0) {
            if (framing == Framing.NONE) {
                in.readFully(buffer.array());
                bytes += BUFFER_BYTES;
            } else {
                int length = readPacket();
                bytes += buffer.getInt(0) == DATA ? length - HEADER_BYTES - Short.BYTES : 0;
            }
        }
        return bytes;
    }

    /** Returns the cipher suite. */
    String encryption() {
        return socket instanceof SSLSocket tls ? tls.getSession().getCipherSuite() : "none";
    }

    @Override
    public void close() throws IOException {
        socket.close();
        sending.close();
    }
}
