package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The first packet of an RDP connection: an X.224 connection request. Immutable.
 *
 * <pre>
 *   TPKT   version 3, reserved 0, length of all (2 bytes)
 *   X.224  length of what follows (1 byte), code E0, destination 0 (2), source (2), class 0
 *   text   routing token or cookie, ended by CR LF; may be absent
 *   rest   negotiation request: type 1, flags, length 8 (little endian), protocols (4); may be absent.
 *          Flag 08 announces correlation information of 36 bytes behind it.
 * </pre>
 */
public final class FirstPacket {
    /** Bytes before the text. */
    static final int HEADER_BYTES = 11;
    /** The length of the X.224 part is one byte, and 255 is reserved. */
    static final int MAXIMUM_BYTES = 5 + 254;

    static final byte CONNECTION_REQUEST = (byte) 0xE0;
    /** Length of a negotiation request without correlation information. */
    static final int NEGOTIATION_BYTES = 8;

    static final int CORRELATION_PRESENT = 0x08;
    /** Where a negotiation request has the first byte of its protocols. */
    private static final int PROTOCOLS = 4;
    /**
     * Flags of TLS, of CredSSP over it, and of its later form. A client that sets none uses the old encryption of RDP.
     */
    private static final int TLS_OR_CREDSSP = 0x01 | 0x02 | 0x08;

    private final int source;
    private final Routing routing;
    private final byte[] negotiation;

    /**
     * Creates a packet.
     *
     * @param source the client's reference
     * @param negotiation the negotiation request with what belongs to it as sent; empty if there is none
     */
    FirstPacket(int source, Routing routing, byte[] negotiation) {
        this.source = source;
        this.routing = routing;
        this.negotiation = Arrays.copyOf(negotiation, negotiation.length);
    }

    /** Returns the request of a client that has a ticket and offers TLS alone. */
    public static byte[] offeringTls(String ticket) {
        return offering(ticket, (byte) 1);
    }

    /** The same for a client that also offers NLA. */
    public static byte[] offeringTlsAndNla(String ticket) {
        return offering(ticket, (byte) 3);
    }

    private static byte[] offering(String ticket, byte protocols) {
        byte[] negotiation = {1, 0, NEGOTIATION_BYTES, 0, protocols, 0, 0, 0};
        return ByteBufUtil.getBytes(new FirstPacket(0, new Routing.None(), negotiation).routed(Optional.of(ticket)));
    }

    /** Parses a packet that has arrived whole. */
    public static FirstPacket parse(byte[] bytes) throws ProtocolException {
        if (FirstPacketParser.parse(Unpooled.wrappedBuffer(bytes)) instanceof FirstPacketParsing.Parsed parsed) {
            return parsed.packet();
        }
        throw new ProtocolException("expected an X.224 connection request");
    }

    public Optional<String> token() {
        return routing instanceof Routing.Token(String text) ? Optional.of(text) : Optional.empty();
    }

    /** Returns the flags of the security protocols that the client offers. */
    public int protocols() {
        return negotiation.length == 0 ? 0 : Unpooled.wrappedBuffer(negotiation).getIntLE(PROTOCOLS);
    }

    Routing routing() {
        return routing;
    }

    /** Whether the client offers TLS, with or without a logon before the desktop (NLA). */
    boolean offersTls() {
        return (protocols() & TLS_OR_CREDSSP) != 0;
    }

    /**
     * Returns the same request with another routing token.
     *
     * @param token printable ASCII, no longer than a ticket; empty for none
     */
    ByteBuf routed(Optional<String> token) {
        byte[] text = token.map(some -> some + "\r\n").orElse("").getBytes(StandardCharsets.US_ASCII);
        byte[] rest = token.isPresent() ? withoutCorrelation() : negotiation;
        int length = HEADER_BYTES + text.length + rest.length;
        return Unpooled.buffer(length)
                .writeByte(3)
                .writeByte(0)
                .writeShort(length)
                .writeByte(length - 5)
                .writeByte(CONNECTION_REQUEST)
                .writeShort(0)
                .writeShort(source)
                .writeByte(0)
                .writeBytes(text)
                .writeBytes(rest);
    }

    /**
     * The correlation id, by which other systems find this connection in their logs, does not fit beside a long ticket.
     */
    private byte[] withoutCorrelation() {
        if (negotiation.length <= NEGOTIATION_BYTES) {
            return negotiation;
        }
        byte[] request = Arrays.copyOf(negotiation, NEGOTIATION_BYTES);
        request[1] &= ~CORRELATION_PRESENT;
        return request;
    }
}
