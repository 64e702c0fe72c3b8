package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A Client Info PDU (2.2.1.11).
 *
 * @param anonymous its payload without the texts, since a user can read what their desktop gets
 */
record ClientInfo(String user, String password, ByteBuf anonymous) {
    private static final int SEC_INFO_PKT = 0x40;
    /** The security header, the code page and the flags. */
    private static final int HEADER = 12;

    private static final int FLAGS = 8;
    private static final int INFO_UNICODE = 0x10;
    /** Domain, user, password, shell and directory. */
    private static final int TEXTS = 5;

    private static final int MAX_BYTES = 8 << 10;

    /** @throws IndexOutOfBoundsException if a length does not fit */
    static ClientInfo parse(byte[] packet) throws ProtocolException {
        ByteBuf in = Mcs.payload(packet);
        ByteBuf header = in.readSlice(HEADER);
        if (packet.length > MAX_BYTES
                || (header.getUnsignedShortLE(0) & SEC_INFO_PKT) == 0
                || (header.getIntLE(FLAGS) & INFO_UNICODE) == 0) {
            throw new ProtocolException("expected a Client Info in Unicode, of at most " + MAX_BYTES + " bytes");
        }
        ByteBuf lengths = in.readSlice(Short.BYTES * TEXTS);
        List<String> texts = new ArrayList<>();
        while (lengths.isReadable()) {
            String text = in.readString(lengths.readUnsignedShortLE(), StandardCharsets.UTF_16LE);
            // Some clients count the terminator.
            texts.add(text.replaceFirst("(?s)\0.*", ""));
            in.skipBytes(Character.BYTES);
        }
        ByteBuf anonymous = Unpooled.buffer()
                .writeBytes(header)
                .writeZero((Short.BYTES + Character.BYTES) * TEXTS)
                .writeBytes(in);
        return new ClientInfo(texts.get(1), texts.get(2), anonymous);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "ClientInfo";
    }
}
