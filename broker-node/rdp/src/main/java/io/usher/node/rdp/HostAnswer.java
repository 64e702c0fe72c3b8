package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import java.util.Set;

/**
 * Parses the answer of a session host to a first packet: an X.224 connection confirm (MS-RDPBCGR 2.2.1.2). Stateless.
 */
final class HostAnswer {
    private static final byte CONNECTION_CONFIRM = (byte) 0xD0;
    private static final int CODE = 5;
    private static final int WITHOUT_NEGOTIATION = 11;
    private static final byte NEGOTIATED = 2;
    private static final byte FAILED = 3;
    private static final int PROTOCOL_OR_CAUSE = 15;
    /** Failure codes: TLS is not allowed, and there is no certificate. */
    private static final Set<Integer> WANTS_OF_TLS = Set.of(2, 3);

    private HostAnswer() {}

    /**
     * Whether the session host starts the old encryption of RDP, or asks the client to reconnect with it. Never throws,
     * never changes the buffer.
     *
     * @param in the first bytes received; hosts send the whole answer at once
     */
    static boolean isWithoutTls(ByteBuf in) {
        int start = in.readerIndex();
        int length = in.readableBytes();
        if (length < WITHOUT_NEGOTIATION || in.getByte(start) != 3 || in.getByte(start + CODE) != CONNECTION_CONFIRM) {
            return false;
        }
        if (in.getUnsignedShort(start + 2) == WITHOUT_NEGOTIATION) {
            return true;
        }
        if (length < PROTOCOL_OR_CAUSE + Integer.BYTES) {
            return false;
        }
        int protocolOrCause = in.getIntLE(start + PROTOCOL_OR_CAUSE);
        return switch (in.getByte(start + WITHOUT_NEGOTIATION)) {
            case NEGOTIATED -> protocolOrCause == 0;
            case FAILED -> WANTS_OF_TLS.contains(protocolOrCause);
            default -> false;
        };
    }
}
