package io.usher.node.rdp.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;

/** What a client with a German keyboard and two channels sends. */
final class ClientPackets {
    static final int DYNAMIC = 1004;
    static final int HELPER = 1005;
    static final int MESSAGES = 1006;
    static final int USER = 1007;

    /** A key on the fast path. */
    static final byte[] KEY = {0x04, 0x04, 0x00, 0x1e};

    static final byte[] CONFIRM_ACTIVE = Mcs.ofClient(USER, Mcs.IO_CHANNEL, Mcs.hex("06001300ef03"));
    static final byte[] FONT_LIST = Mcs.ofClient(USER, Mcs.IO_CHANNEL, Mcs.hex("12001700ef03ea0301000001040027000000"));

    /** Of a desktop. */
    static final byte[] DEMAND_ACTIVE = Mcs.ofServer(Mcs.IO_CHANNEL, Mcs.hex("06001100ef03"));

    private ClientPackets() {}

    static byte[] logon(String user, String password) {
        return join(
                connectInitial(),
                Mcs.erectDomain(),
                Mcs.attachUser(),
                Mcs.join(USER, Mcs.IO_CHANNEL),
                clientInfo("CORP", user, password, "shell", "folder"));
    }

    static byte[] connectInitial() {
        ByteBuf core = Unpooled.buffer()
                .writeZero(212)
                .setShortLE(4, 800)
                .setShortLE(6, 600)
                .setIntLE(12, 0x407)
                .setShortLE(140, 0x100);
        ByteBuf blocks = Mcs.hex("01c0d800").writeBytes(core).writeBytes(Mcs.hex("03c0200002000000"));
        for (String name : List.of("drdynvc", "usher")) {
            blocks.writeBytes(Arrays.copyOf(name.getBytes(US_ASCII), 12));
        }
        ByteBuf conference = Mcs.writeWithLength(
                Mcs.hex("000500147c0001"), Mcs.writeWithLength(Mcs.hex("000800100001c00044756361"), blocks));
        ByteBuf fields = Mcs.hex("0401010401010101ff3000300030000482")
                .writeShort(conference.readableBytes())
                .writeBytes(conference);
        return Mcs.packet(Mcs.hex("7f6582").writeShort(fields.readableBytes()).writeBytes(fields));
    }

    static byte[] clientInfo(String... texts) {
        ByteBuf info = Mcs.hex("400000000000000010000000");
        for (String text : texts) {
            info.writeShortLE(2 * text.length());
        }
        for (String text : texts) {
            info.writeBytes((text + "\0").getBytes(UTF_16LE));
        }
        return Mcs.ofClient(USER, Mcs.IO_CHANNEL, info.writeBytes("time zone".getBytes(US_ASCII)));
    }

    static byte[] chunk(int channel, ByteBuf data) {
        ByteBuf header = Unpooled.buffer().writeIntLE(data.readableBytes()).writeIntLE(3);
        return Mcs.ofClient(USER, channel, header.writeBytes(data));
    }

    static byte[] monitorLayout(int monitors) {
        return chunk(
                DYNAMIC,
                Mcs.hex("300502000000")
                        .writeIntLE(16 + 40 * monitors)
                        .writeIntLE(40)
                        .writeIntLE(monitors)
                        .writeZero(40 * monitors));
    }

    /** What a desktop sends to measure the network. */
    static byte[] ping() {
        return Mcs.ofServer(MESSAGES, Mcs.hex("00100000" + "0600" + "2a00" + "0100"));
    }

    static byte[] pong() {
        return Mcs.ofClient(USER, MESSAGES, Mcs.hex("00200000" + "0601" + "2a00" + "0000"));
    }

    static byte[] join(byte[]... packets) {
        return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(packets));
    }

    static PacketStream stream(byte[] input, OutputStream output) {
        return new PacketStream(new ByteArrayInputStream(input), output);
    }
}
