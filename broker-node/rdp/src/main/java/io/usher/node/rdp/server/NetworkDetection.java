package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Optional;

/** Answers a server that measures the network (2.2.14), in place of a client. */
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

    /** Returns whether a desktop's packet belongs to the message channel, and answers it if the desktop waits. */
    static boolean take(byte[] packet, ClientSettings settings, PacketStream desktop) throws IOException {
        if (!Mcs.is(Mcs.DATA_OF_SERVER, packet) || Mcs.channel(packet) != settings.messageChannel()) {
            return false;
        }
        Optional<ByteBuf> answer = answer(Mcs.payload(packet));
        if (answer.isPresent()) {
            desktop.send(Mcs.ofClient(settings.user(), settings.messageChannel(), answer.get()));
        }
        return true;
    }

    private static Optional<ByteBuf> answer(ByteBuf request) {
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
