package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A client's MCS Connect Initial (2.2.1.3). Its channels get the numbers that FreeRDP, and so gnome-remote-desktop,
 * will give them, so that no later packet needs translating: first the static ones, then the message channel, then the
 * user.
 */
final class ClientSettings {
    private static final int CONNECT_INITIAL = 0x7f65;
    /** Two selectors, a flag and three sets of parameters. */
    private static final int FIELDS_BEFORE_DATA = 6;

    private static final String DOMAIN_PARAMETERS = "301a020122020103020100020101020100020101020300fff8020102";
    private static final String T124_KEY = "000500147c0001";
    private static final String CREATE_REQUEST = "000800100001c00044756361";
    private static final String CREATE_RESPONSE = "2a14760a01010001c0004d63446e";

    private static final int CORE = 0xc001;
    private static final int NETWORK = 0xc003;
    private static final int MONITORS = 0xc005;
    private static final int MESSAGE_CHANNEL = 0xc006;
    private static final int MULTITRANSPORT = 0xc00a;
    private static final int BLOCK_HEADER = 4;
    /** Real clients send a tenth of it. Below it, every length fits the fields in which it is passed on. */
    private static final int MAX_BYTES = 8 << 10;

    private static final int MAX_CHANNELS = 31;
    private static final int CHANNEL_NAME_BYTES = 8;

    // In the core data, behind their header.
    private static final int WIDTH = 4;
    private static final int HEIGHT = 6;
    private static final int KEYBOARD_LAYOUT = 12;
    private static final int CAPABILITIES = 140;
    private static final int CONNECTION_TYPE = 206;
    private static final int SELECTED_PROTOCOL = 208;

    private static final int HAS_CONNECTION_TYPE = 0x20;
    private static final int DETECTS_NETWORK = 0x80;
    private static final int HAS_GRAPHICS_PIPELINE = 0x100;
    private static final int SKIPS_JOINS = 0x800;
    private static final int TO_BE_DETECTED = 7;
    private static final int NLA = 2;

    private final Map<Integer, ByteBuf> blocks;
    private final ByteBuf core;
    private final List<String> channels;

    private ClientSettings(Map<Integer, ByteBuf> blocks, ByteBuf core, List<String> channels) {
        this.blocks = blocks;
        this.core = core;
        this.channels = channels;
    }

    /** @throws IndexOutOfBoundsException if a length does not fit */
    static ClientSettings parse(byte[] packet) throws ProtocolException {
        ByteBuf in = Mcs.body(packet);
        if (packet.length > MAX_BYTES || in.readUnsignedShort() != CONNECT_INITIAL) {
            throw new ProtocolException("expected an MCS Connect Initial of at most " + MAX_BYTES + " bytes");
        }
        ByteBuf fields = berValue(in);
        for (int field = 0; field < FIELDS_BEFORE_DATA; field++) {
            berValue(fields.skipBytes(1));
        }
        ByteBuf conference = berValue(fields.skipBytes(1)).skipBytes(T124_KEY.length() / 2);
        var _ = Mcs.readLength(conference);
        conference.skipBytes(CREATE_REQUEST.length() / 2);
        ByteBuf data = conference.readSlice(Mcs.readLength(conference));
        Map<Integer, ByteBuf> blocks = new LinkedHashMap<>();
        while (data.isReadable()) {
            int type = data.readUnsignedShortLE();
            blocks.put(type, data.readSlice(Math.max(0, data.readUnsignedShortLE() - BLOCK_HEADER)));
        }
        ByteBuf core = blocks.getOrDefault(CORE, Unpooled.EMPTY_BUFFER);
        if (core.readableBytes() < SELECTED_PROTOCOL + Integer.BYTES) {
            throw new ProtocolException("expected the core data of a client with TLS");
        }
        return new ClientSettings(blocks, core, channelNames(blocks.getOrDefault(NETWORK, Unpooled.copyInt(0))));
    }

    private static ByteBuf berValue(ByteBuf in) {
        int first = in.readUnsignedByte();
        return in.readSlice(
                switch (first) {
                    case 0x81 -> in.readUnsignedByte();
                    case 0x82 -> in.readUnsignedShort();
                    default -> first;
                });
    }

    private static List<String> channelNames(ByteBuf network) throws ProtocolException {
        ByteBuf in = network.duplicate();
        long count = in.readUnsignedIntLE();
        if (count > MAX_CHANNELS) {
            throw new ProtocolException("expected at most " + MAX_CHANNELS + " channels");
        }
        List<String> names = new ArrayList<>();
        while (names.size() < count) {
            names.add(
                    in.readString(CHANNEL_NAME_BYTES, StandardCharsets.US_ASCII).replaceFirst("(?s)\0.*", ""));
            in.skipBytes(Integer.BYTES);
        }
        return names;
    }

    int width() {
        return core.getUnsignedShortLE(WIDTH);
    }

    int height() {
        return core.getUnsignedShortLE(HEIGHT);
    }

    /** Returns the layout's identifier in Windows, such as 0x407. */
    int keyboardLayout() {
        return core.getIntLE(KEYBOARD_LAYOUT);
    }

    int monitorCount() {
        ByteBuf monitors = blocks.getOrDefault(MONITORS, Unpooled.EMPTY_BUFFER);
        return monitors.readableBytes() < Long.BYTES ? 1 : monitors.getIntLE(Integer.BYTES);
    }

    boolean hasGraphicsPipeline() {
        return claims(HAS_GRAPHICS_PIPELINE);
    }

    /** Whether the client itself answers a server that measures the network. */
    boolean detectsNetwork() {
        return claims(DETECTS_NETWORK) && blocks.containsKey(MESSAGE_CHANNEL);
    }

    private boolean claims(int capability) {
        return (core.getUnsignedShortLE(CAPABILITIES) & capability) != 0;
    }

    OptionalInt channel(String name) {
        int index = channels.indexOf(name);
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(Mcs.IO_CHANNEL + 1 + index);
    }

    int messageChannel() {
        return Mcs.IO_CHANNEL + 1 + channels.size();
    }

    int user() {
        return messageChannel() + 1;
    }

    /**
     * Returns the MCS Connect Response (2.2.1.4).
     *
     * @param offered the security protocols of the client's first packet
     */
    byte[] response(int offered) {
        ByteBuf data = Unpooled.buffer();
        addBlock(data, 0x0c01, Mcs.hex("04000800").writeIntLE(offered).writeIntLE(0));
        addBlock(data, 0x0c02, Unpooled.copyLong(0));
        ByteBuf network = Unpooled.buffer().writeShortLE(Mcs.IO_CHANNEL).writeShortLE(channels.size());
        for (int channel = Mcs.IO_CHANNEL + 1; channel < messageChannel(); channel++) {
            network.writeShortLE(channel);
        }
        addBlock(data, 0x0c03, network.writeZero(network.readableBytes() % 4));
        if (blocks.containsKey(MESSAGE_CHANNEL)) {
            addBlock(data, 0x0c04, Unpooled.buffer().writeShortLE(messageChannel()));
        }
        ByteBuf conference = Mcs.writeWithLength(Mcs.hex(T124_KEY + CREATE_RESPONSE), data);
        ByteBuf fields = addBer(Mcs.hex("0a0100020100" + DOMAIN_PARAMETERS + "04"), conference);
        return Mcs.packet(addBer(Mcs.hex("7f66"), fields));
    }

    /** Returns the Connect Initial for gnome-remote-desktop, which plays sound only if it can measure the network. */
    byte[] forDesktop() {
        ByteBuf edited = core.copy().setIntLE(SELECTED_PROTOCOL, NLA);
        int capabilities = core.getUnsignedShortLE(CAPABILITIES) & ~SKIPS_JOINS;
        edited.setShortLE(CAPABILITIES, capabilities | DETECTS_NETWORK | HAS_CONNECTION_TYPE)
                .setByte(CONNECTION_TYPE, TO_BE_DETECTED);
        Map<Integer, ByteBuf> passed = new LinkedHashMap<>(blocks);
        passed.put(CORE, edited);
        passed.put(MESSAGE_CHANNEL, Unpooled.copyInt(0));
        passed.remove(MULTITRANSPORT);
        ByteBuf data = Unpooled.buffer();
        passed.forEach((type, block) -> addBlock(data, type, block.duplicate()));
        ByteBuf conference = Mcs.writeWithLength(Mcs.hex(T124_KEY), Mcs.writeWithLength(Mcs.hex(CREATE_REQUEST), data));
        ByteBuf fields = addBer(Mcs.hex("0401010401010101ff" + DOMAIN_PARAMETERS.repeat(3) + "04"), conference);
        return Mcs.packet(addBer(Unpooled.buffer().writeShort(CONNECT_INITIAL), fields));
    }

    private static void addBlock(ByteBuf out, int type, ByteBuf block) {
        out.writeShortLE(type)
                .writeShortLE(BLOCK_HEADER + block.readableBytes())
                .writeBytes(block);
    }

    private static ByteBuf addBer(ByteBuf out, ByteBuf value) {
        return out.writeByte(0x82).writeShort(value.readableBytes()).writeBytes(value);
    }
}
