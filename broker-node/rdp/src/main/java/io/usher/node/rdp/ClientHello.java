package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * Recognizes the validation of an ACME CA (RFC 8737) by the first TLS record of a connection. Anything else, however
 * malformed, is left to the web server's TLS.
 */
final class ClientHello {
    private static final int HANDSHAKE = 22;
    private static final int CLIENT_HELLO = 1;
    private static final int LENGTH_OFFSET = 3;
    private static final int HEADER_BYTES = 5;
    private static final int MAX_RECORD_BYTES = 1 << 14;
    private static final int VERSION_AND_RANDOM_BYTES = 34;

    private static final int SERVER_NAME = 0;
    private static final int ALPN = 16;

    private ClientHello() {}

    /** Whether more bytes are needed to decide. Never true for 16 KiB plus the header. */
    static boolean isIncomplete(ByteBuf received) {
        int start = received.readerIndex();
        if (received.getByte(start) != HANDSHAKE) {
            return false;
        }
        if (received.readableBytes() < HEADER_BYTES) {
            return true;
        }
        int length = received.getUnsignedShort(start + LENGTH_OFFSET);
        return length <= MAX_RECORD_BYTES && received.readableBytes() < HEADER_BYTES + length;
    }

    /** Returns the name that a CA validates, in lower case; empty for all other clients. Consumes nothing. */
    static Optional<String> validatedName(ByteBuf received) {
        ByteBuf in = received.slice();
        try {
            if (in.readByte() != HANDSHAKE) {
                return Optional.empty();
            }
            ByteBuf handshake = vector16(in.skipBytes(Short.BYTES));
            if (handshake.readByte() != CLIENT_HELLO) {
                return Optional.empty();
            }
            ByteBuf hello = handshake.readSlice(handshake.readUnsignedMedium()).skipBytes(VERSION_AND_RANDOM_BYTES);
            // Session id, cipher suites and compression methods.
            vector8(hello);
            vector16(hello);
            vector8(hello);
            return inExtensions(vector16(hello));
        } catch (IndexOutOfBoundsException e) {
            // A length exceeds what encloses it.
            return Optional.empty();
        }
    }

    private static Optional<String> inExtensions(ByteBuf extensions) {
        Optional<String> name = Optional.empty();
        boolean isValidation = false;
        while (extensions.isReadable()) {
            int type = extensions.readUnsignedShort();
            ByteBuf data = vector16(extensions);
            if (type == SERVER_NAME) {
                name = Optional.of(text(vector16(vector16(data).skipBytes(1))).toLowerCase(Locale.ROOT));
            } else if (type == ALPN) {
                // A CA offers this protocol alone.
                ByteBuf protocols = vector16(data);
                isValidation = text(vector8(protocols)).equals(AcmeResponder.PROTOCOL) && !protocols.isReadable();
            }
        }
        return isValidation ? name : Optional.empty();
    }

    private static ByteBuf vector8(ByteBuf in) {
        return in.readSlice(in.readUnsignedByte());
    }

    private static ByteBuf vector16(ByteBuf in) {
        return in.readSlice(in.readUnsignedShort());
    }

    private static String text(ByteBuf bytes) {
        return bytes.toString(StandardCharsets.US_ASCII);
    }
}
