package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Splits a client's bytes into packets, wherever frames and chunks end. A packet is its type (2 bytes), two reserved
 * bytes, its whole length (4), and a body; all numbers are little-endian. A wrong header is refused before the body has
 * arrived.
 */
final class PacketParser {
    static final int HEADER_BYTES = 8;
    static final int MAX_DATA_PACKET_BYTES = HEADER_BYTES + Short.BYTES + 0xFFFF;
    /** Several times what a packet with a token needs. */
    static final int MAX_CONTROL_PACKET_BYTES = 8 << 10;

    static final int DATA = 10;
    static final int KEEP_ALIVE = 13;
    static final int CLOSE_CHANNEL = 16;
    static final int CLOSE_RESPONSE = 17;
    /** The flag of token authentication (PAA) in a handshake. */
    static final int TOKEN_AUTHENTICATION = 2;

    private static final int HANDSHAKE = 1;
    private static final int CREATE_TUNNEL = 4;
    private static final int AUTHORIZE = 6;
    private static final int CREATE_CHANNEL = 8;
    private static final int TOKEN_PRESENT = 1;

    /** On the heap, so that it needs no release. */
    private final ByteBuf unparsed = Unpooled.buffer();

    /** Copies more input. Call {@link #next} until it is empty before adding more. */
    void add(ByteBuf bytes) {
        unparsed.discardReadBytes().writeBytes(bytes);
    }

    /** Returns the next packet; empty if it is incomplete. */
    Optional<ClientPacket> next() throws ProtocolException {
        if (unparsed.readableBytes() < HEADER_BYTES) {
            return Optional.empty();
        }
        int type = unparsed.getUnsignedShortLE(unparsed.readerIndex());
        long length = unparsed.getUnsignedIntLE(unparsed.readerIndex() + Integer.BYTES);
        int limit = limit(type);
        if (length < HEADER_BYTES || length > limit) {
            throw new ProtocolException("expected " + HEADER_BYTES + " to " + limit + " bytes in a packet of type "
                    + type + ", found " + length);
        }
        if (unparsed.readableBytes() < length) {
            return Optional.empty();
        }
        return Optional.of(parse(type, unparsed.readSlice((int) length).skipBytes(HEADER_BYTES)));
    }

    private static int limit(int type) throws ProtocolException {
        return switch (type) {
            case DATA -> MAX_DATA_PACKET_BYTES;
            case HANDSHAKE, CREATE_TUNNEL, AUTHORIZE, CREATE_CHANNEL, KEEP_ALIVE, CLOSE_CHANNEL, CLOSE_RESPONSE ->
                MAX_CONTROL_PACKET_BYTES;
            default -> throw new ProtocolException("expected a client's packet, found the type " + type);
        };
    }

    private static ClientPacket parse(int type, ByteBuf body) throws ProtocolException {
        return switch (type) {
            case HANDSHAKE -> handshake(body);
            case CREATE_TUNNEL -> createTunnel(body);
            case AUTHORIZE -> new ClientPacket.Authorize();
            case CREATE_CHANNEL -> new ClientPacket.CreateChannel();
            case DATA -> new ClientPacket.Data(counted(body));
            case KEEP_ALIVE -> new ClientPacket.KeepAlive();
            case CLOSE_CHANNEL -> new ClientPacket.CloseChannel();
            case CLOSE_RESPONSE -> new ClientPacket.CloseResponse();
            default -> throw new IllegalArgumentException("type " + type);
        };
    }

    /** Versions (4), authentication methods (2). */
    private static ClientPacket handshake(ByteBuf body) throws ProtocolException {
        return new ClientPacket.Handshake((take(body, 6).getUnsignedShortLE(4) & TOKEN_AUTHENTICATION) != 0);
    }

    /** Capabilities (4), fields present (2), reserved (2), the token in UTF-16 with an optional final zero. */
    private static ClientPacket createTunnel(ByteBuf body) throws ProtocolException {
        boolean hasToken = (take(body, 8).getUnsignedShortLE(4) & TOKEN_PRESENT) != 0;
        String token = hasToken ? counted(body).toString(StandardCharsets.UTF_16LE) : "";
        return new ClientPacket.CreateTunnel(token.endsWith("\0") ? token.substring(0, token.length() - 1) : token);
    }

    /** Takes a length of two bytes, and returns as many bytes. */
    private static ByteBuf counted(ByteBuf body) throws ProtocolException {
        return take(body, take(body, Short.BYTES).readUnsignedShortLE());
    }

    private static ByteBuf take(ByteBuf body, int length) throws ProtocolException {
        if (body.readableBytes() < length) {
            throw new ProtocolException(
                    "expected " + length + " more bytes in a packet, found " + body.readableBytes());
        }
        return body.readSlice(length);
    }
}
