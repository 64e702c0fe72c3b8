package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;

/** Writes the packets that a gateway sends. {@link PacketParser} describes the header. */
final class GatewayPackets {
    /** Microsoft's clients are known to take this much in a packet, which then has 4 KiB. */
    static final int MAX_DATA_BYTES = 4086;

    /** The result codes of MS-TSGU, for which clients have messages. */
    static final int SUCCESS = 0;

    static final int HOST_CLOSED = 0xA0;
    static final int CONNECTION_ABORTED = 0x4D4;
    static final int INTERNAL_ERROR = 0x800759D8;
    static final int HOST_UNREACHABLE = 0x800759DD;
    static final int CAPABILITY_MISMATCH = 0x800759E9;
    static final int TOKEN_REFUSED = 0x800759F8;

    private static final int HANDSHAKE_RESPONSE = 2;
    private static final int TUNNEL_RESPONSE = 5;
    private static final int AUTHORIZE_RESPONSE = 7;
    private static final int CHANNEL_RESPONSE = 9;

    /** Values of "fields present", which is followed by two reserved bytes. */
    private static final int FIRST_FIELD = 1;

    private static final int FIRST_TWO_FIELDS = 3;

    /** Ids count only within a connection, which has one tunnel with one channel. */
    private static final int ID = 1;

    private static final int IDLE_TIMEOUT_CAPABILITY = 2;
    private static final int NO_IDLE_TIMEOUT = 0;
    private static final int REDIRECT_ALL = 0x80000000;

    private GatewayPackets() {}

    /** Offers version 1.0 and token authentication. */
    static ByteBuf handshakeResponse(int result) {
        return finish(start(HANDSHAKE_RESPONSE)
                .writeIntLE(result)
                .writeByte(1)
                .writeZero(3)
                .writeShortLE(PacketParser.TOKEN_AUTHENTICATION));
    }

    static ByteBuf tunnelResponse(int result) {
        return finish(start(TUNNEL_RESPONSE)
                .writeZero(2)
                .writeIntLE(result)
                .writeIntLE(FIRST_TWO_FIELDS)
                .writeIntLE(ID)
                .writeIntLE(IDLE_TIMEOUT_CAPABILITY));
    }

    /** Blocks nothing: a client could ignore that, so the brokers refuse a resource that blocks transfers. */
    static ByteBuf authorizeResponse() {
        return finish(start(AUTHORIZE_RESPONSE)
                .writeIntLE(SUCCESS)
                .writeIntLE(FIRST_TWO_FIELDS)
                .writeIntLE(REDIRECT_ALL)
                .writeIntLE(NO_IDLE_TIMEOUT));
    }

    /** The channel id is optional, but mstsc requires it. */
    static ByteBuf channelResponse(int result) {
        return finish(start(CHANNEL_RESPONSE)
                .writeIntLE(result)
                .writeIntLE(FIRST_FIELD)
                .writeIntLE(ID));
    }

    static ByteBuf keepAlive() {
        return finish(start(PacketParser.KEEP_ALIVE));
    }

    static ByteBuf closeChannel(int reason) {
        return finish(start(PacketParser.CLOSE_CHANNEL).writeIntLE(reason));
    }

    static ByteBuf closeResponse() {
        return finish(start(PacketParser.CLOSE_RESPONSE).writeIntLE(SUCCESS));
    }

    /** Takes as many of the bytes as fit into a packet. */
    static ByteBuf data(ByteBufAllocator allocator, ByteBuf bytes) {
        int length = Math.min(MAX_DATA_BYTES, bytes.readableBytes());
        int whole = PacketParser.HEADER_BYTES + Short.BYTES + length;
        return allocator
                .buffer(whole)
                .writeIntLE(PacketParser.DATA)
                .writeIntLE(whole)
                .writeShortLE(length)
                .writeBytes(bytes, length);
    }

    private static ByteBuf start(int type) {
        return Unpooled.buffer().writeIntLE(type).writeIntLE(0);
    }

    private static ByteBuf finish(ByteBuf packet) {
        return packet.setIntLE(Integer.BYTES, packet.readableBytes());
    }
}
