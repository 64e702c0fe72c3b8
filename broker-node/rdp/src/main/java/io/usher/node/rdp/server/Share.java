package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;

/** Recognises and writes the PDUs of T.128, which RDP sends on its I/O channel (2.2.8.1.1.1). */
final class Share {
    // The types of PDU, with the protocol's version.
    private static final int DEMAND_ACTIVE = 0x11;
    private static final int CONFIRM_ACTIVE = 0x13;
    private static final int DEACTIVATE_ALL = 0x16;
    private static final int DATA = 0x17;

    // The types of data.
    private static final int CONTROL = 0x14;
    private static final int INPUT = 0x1c;
    private static final int SYNCHRONIZE = 0x1f;
    private static final int FONT_LIST = 0x27;
    private static final int FONT_MAP = 0x28;
    private static final int ERROR_INFO = 0x2f;

    private static final int HEADER = 6;
    private static final int TYPE = 2;
    private static final int DATA_TYPE = 14;
    private static final String ID = "ea030100";

    private Share() {}

    static boolean isDemandActive(byte[] packet) {
        return has(Mcs.DATA_OF_SERVER, packet, TYPE, DEMAND_ACTIVE);
    }

    static boolean isConfirmActive(byte[] packet) {
        return has(Mcs.DATA_OF_CLIENT, packet, TYPE, CONFIRM_ACTIVE);
    }

    static boolean isFontList(byte[] packet) {
        return isData(packet, FONT_LIST);
    }

    /** Whether it has keys or moves of the pointer. */
    static boolean isInput(byte[] packet) {
        return isData(packet, INPUT);
    }

    private static boolean isData(byte[] packet, int type) {
        return has(Mcs.DATA_OF_CLIENT, packet, TYPE, DATA) && has(Mcs.DATA_OF_CLIENT, packet, DATA_TYPE, type);
    }

    private static boolean has(int direction, byte[] packet, int offset, int value) {
        if (!Mcs.is(direction, packet) || Mcs.channel(packet) != Mcs.IO_CHANNEL) {
            return false;
        }
        ByteBuf payload = Mcs.payload(packet);
        return payload.readableBytes() > offset && payload.getByte(offset) == value;
    }

    /**
     * Offers a screen with the basic capabilities (2.2.7.1). They have every feature that gnome-remote-desktop offers
     * later, because FreeRDP does not turn one on again.
     */
    static ByteBuf demandActive(int width, int height) {
        List<ByteBuf> sets = List.of(
                Mcs.hex("01001800" + "04000700" + "000200000000" + "1d04" + "000000000000" + "0101"), // General
                Mcs.hex("02001c00" + "2000010001000100") // Bitmap
                        .writeShortLE(width)
                        .writeShortLE(height)
                        .writeBytes(Mcs.hex("0000" + "01000100" + "000e" + "01000000")),
                Mcs.hex("03005800") // Order
                        .writeZero(20)
                        .writeBytes(Mcs.hex("010014000000010000002a00"))
                        .writeZero(52),
                Mcs.hex("08000a00" + "0100" + "64006400"), // Pointer
                Mcs.hex("09000800" + "ea030000"), // Share
                Mcs.hex("0d005800" + "bd03").writeZero(82), // Input
                Mcs.hex("0e000800" + "01000000"), // Font
                Mcs.hex("14000c00" + "00000000" + "40060000")); // Virtual Channel
        ByteBuf combined = Unpooled.buffer().writeIntLE(sets.size());
        sets.forEach(combined::writeBytes);
        return pdu(
                DEMAND_ACTIVE,
                Mcs.hex(ID + "0400")
                        .writeShortLE(combined.readableBytes())
                        .writeBytes(Mcs.hex("52445000"))
                        .writeBytes(combined)
                        .writeIntLE(0));
    }

    /** The answer to a Confirm Active: synchronizes and cooperates (2.2.1.19, 2.2.1.20). */
    static List<ByteBuf> cooperate(int user) {
        return List.of(
                data(SYNCHRONIZE, Mcs.hex("0100").writeShortLE(user)),
                data(CONTROL, Mcs.hex("0400").writeZero(6)));
    }

    /** The answer to a Font List: grants the user control, and maps no fonts (2.2.1.21, 2.2.1.22). */
    static List<ByteBuf> grantControl(int user) {
        return List.of(
                data(CONTROL, Mcs.hex("0200").writeShortLE(user).writeIntLE(Mcs.SERVER)),
                data(FONT_MAP, Mcs.hex("0000000003000400")));
    }

    static ByteBuf deactivateAll() {
        return pdu(DEACTIVATE_ALL, Mcs.hex(ID + "010000"));
    }

    static ByteBuf errorInfo(int code) {
        return data(ERROR_INFO, Unpooled.buffer().writeIntLE(code));
    }

    private static ByteBuf data(int type, ByteBuf content) {
        ByteBuf rest = Unpooled.buffer().writeIntLE(type).writeBytes(content);
        return pdu(DATA, Mcs.hex(ID + "0001").writeShortLE(rest.readableBytes()).writeBytes(rest));
    }

    private static ByteBuf pdu(int type, ByteBuf content) {
        return Unpooled.buffer()
                .writeShortLE(HEADER + content.readableBytes())
                .writeShortLE(type)
                .writeShortLE(Mcs.SERVER)
                .writeBytes(content);
    }
}
