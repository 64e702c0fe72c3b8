package io.usher.node.gateway.portal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request at a portal's own socket, as if from the internet, and at any pace. */
final class RawRequest implements AutoCloseable {
    private final SocketChannel socket;

    record Response(int status, String body) {}

    /**
     * Sends the head of a request.
     *
     * @param line method and path
     */
    RawRequest(Portal portal, String line, String... headers) throws IOException {
        socket = SocketChannel.open(UnixDomainSocketAddress.of(portal.socket(InetAddress.getLoopbackAddress())));
        send("PROXY TCP4 192.0.2.1 127.0.0.1 1 443\r\n" + line + " HTTP/1.1\r\n"
                + "Host: localhost\r\nOrigin: http://localhost\r\nContent-Type: application/json\r\n"
                + String.join("\r\n", headers) + "\r\n\r\n");
    }

    void send(String text) throws IOException {
        Channels.newOutputStream(socket).write(text.getBytes(UTF_8));
    }

    /** Sends bytes over a WebSocket, and returns the first byte of the short frame that answers them. */
    int exchange(String hex) throws IOException {
        Channels.newOutputStream(socket).write(HexFormat.of().parseHex(hex));
        DataInputStream in = new DataInputStream(Channels.newInputStream(socket));
        int kind = in.readUnsignedByte();
        in.readFully(new byte[in.readUnsignedByte()]);
        return kind;
    }

    /** Sends one more byte, and returns false if the portal has closed the connection. */
    boolean trickle() {
        try {
            send(" ");
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    Response response() throws IOException {
        DataInputStream in = new DataInputStream(Channels.newInputStream(socket));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        Matcher length = Pattern.compile("content-length: (\\d+)").matcher(head);
        byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        return new Response(Integer.parseInt(head.substring(9, 12)), new String(body, UTF_8));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
