package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;

/**
 * Reads and writes the packets of T.125, in which RDP wraps all but its fast path. A packet that is too short causes an
 * {@link IndexOutOfBoundsException}.
 */
final class Mcs {
    static final int ERECT_DOMAIN = 1;
    static final int ATTACH_USER = 10;
    static final int JOIN_CHANNEL = 14;
    static final int DATA_OF_CLIENT = 25;
    static final int DATA_OF_SERVER = 26;

    static final int SERVER = 1002;
    static final int IO_CHANNEL = 1003;

    private static final int ATTACH_USER_CONFIRM = 11;
    private static final int JOIN_CHANNEL_CONFIRM = 15;
    /** Users are written as their distance from this. */
    private static final int FIRST_USER = 1001;

    private static final int X224_DATA = 0x02f080;
    /** TPKT and X.224. */
    private static final int HEADER = 7;

    private static final int CHANNEL = HEADER + 3;
    private static final int HAS_OPTIONAL_FIELD = 2;
    private static final int WHOLE_WITH_HIGH_PRIORITY = 0x70;
    private static final int LONG_LENGTH = 0x8000;

    private Mcs() {}

    /** Returns what follows the headers. */
    static ByteBuf body(byte[] packet) {
        return Unpooled.wrappedBuffer(packet).skipBytes(HEADER);
    }

    static boolean is(int type, byte[] packet) {
        return packet[0] == PacketStream.TPKT && Byte.toUnsignedInt(packet[HEADER]) >> 2 == type;
    }

    /** Of data, or of a request to join. */
    static int channel(byte[] packet) {
        return Unpooled.wrappedBuffer(packet).getUnsignedShort(CHANNEL);
    }

    /** Returns the payload of data. */
    static ByteBuf payload(byte[] packet) {
        ByteBuf rest = Unpooled.wrappedBuffer(packet).skipBytes(CHANNEL + 3);
        return rest.readSlice(readLength(rest));
    }

    /** A length in the packed encoding takes two bytes if its top bit is set. */
    static int readLength(ByteBuf in) {
        return in.getByte(in.readerIndex()) < 0 ? in.readUnsignedShort() & ~LONG_LENGTH : in.readByte();
    }

    static ByteBuf writeWithLength(ByteBuf out, ByteBuf content) {
        return out.writeShort(LONG_LENGTH | content.readableBytes()).writeBytes(content);
    }

    static ByteBuf hex(String digits) {
        return Unpooled.buffer().writeBytes(HexFormat.of().parseHex(digits));
    }

    static byte[] packet(ByteBuf body) {
        return ByteBufUtil.getBytes(Unpooled.buffer()
                .writeShortLE(PacketStream.TPKT)
                .writeShort(HEADER + body.readableBytes())
                .writeMedium(X224_DATA)
                .writeBytes(body));
    }

    static byte[] erectDomain() {
        return packet(hex("0401000100"));
    }

    static byte[] attachUser() {
        return packet(Unpooled.buffer().writeByte(ATTACH_USER << 2));
    }

    static byte[] userAttached(int user) {
        return packet(confirmation(ATTACH_USER_CONFIRM, user));
    }

    static int attachedUser(byte[] confirmation) {
        return FIRST_USER + body(confirmation).skipBytes(2).readUnsignedShort();
    }

    static byte[] join(int user, int channel) {
        return packet(addressed(JOIN_CHANNEL, user, channel));
    }

    static byte[] joined(int user, int channel) {
        return packet(
                confirmation(JOIN_CHANNEL_CONFIRM, user).writeShort(channel).writeShort(channel));
    }

    static byte[] ofClient(int user, int channel, ByteBuf payload) {
        return data(addressed(DATA_OF_CLIENT, user, channel), payload);
    }

    static byte[] ofServer(int channel, ByteBuf payload) {
        return data(addressed(DATA_OF_SERVER, SERVER, channel), payload);
    }

    /** The Disconnect Provider Ultimatum. */
    static byte[] farewell() {
        return packet(hex("2180"));
    }

    private static byte[] data(ByteBuf header, ByteBuf payload) {
        return packet(writeWithLength(header.writeByte(WHOLE_WITH_HIGH_PRIORITY), payload));
    }

    private static ByteBuf addressed(int type, int user, int channel) {
        return Unpooled.buffer()
                .writeByte(type << 2)
                .writeShort(user - FIRST_USER)
                .writeShort(channel);
    }

    private static ByteBuf confirmation(int type, int user) {
        return Unpooled.buffer()
                .writeByte(type << 2 | HAS_OPTIONAL_FIELD)
                .writeByte(0)
                .writeShort(user - FIRST_USER);
    }
}
