package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/** Answers a server that measures the network (2.2.14), in place of a client that cannot. */
final class NetworkDetection {
    private static final int SEC_AUTODETECT_RSP = 0x2000;
    /** The security header, and the length and type of the request's own. */
    private static final int HEADERS = 6;

    private static final int RESPONSE_HEADER = 6;
    private static final int RESPONSE = 1;

    private static final int PING = 0x0001;
    private static final int PING_WHILE_CONNECTING = 0x1001;
    private static final int END_OF_MEASUREMENT_WHILE_CONNECTING = 0x002b;

    private static final int PONG = 0x0000;
    /** Gives bandwidth and delay as already known, which ends the measurements that hold up a logon. */
    private static final int KNOWN_VALUES = 0x0018;

    private NetworkDetection() {}

    /** Returns the payload of the answer to a payload of the message channel, if the server waits for one. */
    static Optional<ByteBuf> answer(ByteBuf request) {
        int sequence = request.skipBytes(HEADERS).readUnsignedShortLE();
        return switch (request.readUnsignedShortLE()) {
            case PING, PING_WHILE_CONNECTING -> Optional.of(response(sequence, PONG, 0));
            case END_OF_MEASUREMENT_WHILE_CONNECTING -> Optional.of(response(sequence, KNOWN_VALUES, Long.BYTES));
            default -> Optional.empty();
        };
    }

    private static ByteBuf response(int sequence, int type, int zeros) {
        return Unpooled.buffer()
                .writeIntLE(SEC_AUTODETECT_RSP)
                .writeByte(RESPONSE_HEADER + zeros)
                .writeByte(RESPONSE)
                .writeShortLE(sequence)
                .writeShortLE(type)
                .writeZero(zeros);
    }
}
