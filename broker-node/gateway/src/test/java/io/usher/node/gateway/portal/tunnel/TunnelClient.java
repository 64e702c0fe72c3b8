package io.usher.node.gateway.portal.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.rdp.FirstPacket;
import io.vertx.core.buffer.Buffer;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import javax.net.SocketFactory;

/** A blocking RD Gateway client for a gateway on loopback. */
public final class TunnelClient implements Closeable {
    static final int TIMEOUT_MILLIS = 60_000;
    static final String UPGRADE = """
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: not{base64}likeFreeRDP\r
            """;
    static final String EMPTY = "Content-Length: 0\r\n";
    static final String CHUNKED = "Transfer-Encoding: chunked\r\n";

    /** The two forms of a tunnel. */
    public enum Transport {
        WEBSOCKET,
        TWO_CONNECTIONS
    }

    /** Where a client connects, and from which address. */
    public record Route(SocketFactory sockets, int port, String from) {
        Socket connect() throws IOException {
            Socket socket = sockets.createSocket("127.0.0.1", port, InetAddress.getByName(from), 0);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            return socket;
        }
    }

    record Packet(int type, Buffer body) {}

    private final Socket out;
    private final Optional<Socket> in;
    private final DataInputStream received;

    private TunnelClient(Socket out, Optional<Socket> in) throws IOException {
        this.out = out;
        this.in = in;
        this.received = new DataInputStream(out.getInputStream());
    }

    /** Opens a tunnel whose requests have further header lines. */
    public static TunnelClient open(Route route, Transport transport, String headers) throws IOException {
        String id = UUID.randomUUID().toString();
        Socket out = route.connect();
        if (transport == Transport.WEBSOCKET) {
            assertThat(ask(out, "RDG_OUT_DATA", id, headers + UPGRADE)).startsWith("HTTP/1.1 101");
            return new TunnelClient(out, Optional.empty());
        }
        assertThat(ask(out, "RDG_OUT_DATA", id, headers + EMPTY)).isEqualTo("HTTP/1.1 200 OK\r\n\r\n");
        assertThat(out.getInputStream().readNBytes(10)).hasSize(10);
        Socket in = route.connect();
        assertThat(ask(in, "RDG_IN_DATA", id, headers + EMPTY)).startsWith("HTTP/1.1 200");
        request(in, "RDG_IN_DATA", id, headers + CHUNKED);
        return new TunnelClient(out, Optional.of(in));
    }

    /** Sends a request, and returns the head of the response. */
    static String ask(Socket socket, String method, String id, String headers) throws IOException {
        request(socket, method, id, headers);
        DataInputStream response = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) response.readUnsignedByte());
        }
        return head.toString();
    }

    static void request(Socket socket, String method, String id, String headers) throws IOException {
        String head = method + " /remoteDesktopGateway/ HTTP/1.1\r\nHost: desk.example\r\nRDG-Auth-Scheme: PAA\r\n"
                + "RDG-Connection-Id: {" + id + "}\r\n" + headers + "\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends bytes as one frame or chunk. */
    void send(Buffer bytes) throws IOException {
        if (in.isEmpty()) {
            sendFrame(0x82, bytes);
        } else {
            Buffer chunk = Buffer.buffer(Integer.toHexString(bytes.length()) + "\r\n");
            in.get()
                    .getOutputStream()
                    .write(chunk.appendBuffer(bytes).appendString("\r\n").getBytes());
        }
    }

    /** The mask is zero, and changes nothing. */
    void sendFrame(int kind, Buffer bytes) throws IOException {
        Buffer frame = Buffer.buffer().appendByte((byte) kind);
        if (bytes.length() < 126) {
            frame.appendByte((byte) (0x80 | bytes.length()));
        } else if (bytes.length() <= 0xFFFF) {
            frame.appendByte((byte) 0xFE).appendUnsignedShort(bytes.length());
        } else {
            frame.appendByte((byte) 0xFF).appendLong(bytes.length());
        }
        out.getOutputStream().write(frame.appendInt(0).appendBuffer(bytes).getBytes());
    }

    /** Returns the next packet; empty if the gateway has closed the tunnel. */
    Optional<Packet> next() throws IOException {
        if (in.isEmpty()) {
            if (received.read() != 0x82) {
                return Optional.empty();
            }
            received.skipNBytes(received.read() == 126 ? 2 : 0);
        }
        Buffer header = Buffer.buffer(received.readNBytes(8));
        return header.length() == 0
                ? Optional.empty()
                : Optional.of(
                        new Packet(header.getIntLE(0), Buffer.buffer(received.readNBytes(header.getIntLE(4) - 8))));
    }

    byte[] rawBytes(int count) throws IOException {
        return received.readNBytes(count);
    }

    /** Sends a request, and returns the body of the response. */
    Buffer call(Buffer request) throws IOException {
        send(request);
        Packet response = next().orElseThrow();
        assertThat(response.type()).isEqualTo(request.getIntLE(0) + 1);
        return response.body();
    }

    /** Presents a token, and returns the gateway's result code. */
    public int present(String token) throws IOException {
        assertThat(call(ClientBytes.HANDSHAKE).getIntLE(0)).isZero();
        return call(ClientBytes.createTunnel(token)).getIntLE(2);
    }

    /** Asks for a channel to a host, and returns the gateway's result code. */
    public int openChannel(String host, int port) throws IOException {
        assertThat(call(ClientBytes.AUTHORIZE).getIntLE(0)).isZero();
        return call(ClientBytes.createChannel(host, port)).getIntLE(0);
    }

    /** Sends the first packet of RDP. */
    public void startRdp() throws IOException {
        send(ClientBytes.data(FirstPacket.offeringTls("Cookie: mstshash=alice")));
    }

    /** Waits for the next packet, and returns false if the gateway has closed the channel or tunnel instead. */
    public boolean skipPacket() throws IOException {
        return next().filter(packet -> packet.type() != PacketParser.CLOSE_CHANNEL)
                .isPresent();
    }

    @Override
    public void close() throws IOException {
        out.close();
        if (in.isPresent()) {
            in.get().close();
        }
    }
}
