package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** What RDP clients and session hosts say first, in hexadecimal digits. */
public final class RdpBytes {
    public static final String NEGOTIATION = "0100080003000000";

    private RdpBytes() {}

    /** A first packet with a token or cookie. */
    public static String request(String text, String negotiationHex) {
        String variable =
                HexFormat.of().formatHex((text + "\r\n").getBytes(StandardCharsets.US_ASCII)) + negotiationHex;
        int length = 11 + variable.length() / 2;
        return String.format("0300%04x%02xe00000000000%s", length, length - 5, variable);
    }

    public static void write(Socket socket, String hex) throws IOException {
        socket.getOutputStream().write(HexFormat.of().parseHex(hex));
    }

    public static String read(Socket socket, int length) throws IOException {
        byte[] bytes = new byte[length];
        new DataInputStream(socket.getInputStream()).readFully(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public static void assertClosed(Socket socket) {
        assertThatThrownBy(() -> new DataInputStream(socket.getInputStream()).readByte())
                .isInstanceOfAny(EOFException.class, java.net.SocketException.class);
    }
}
