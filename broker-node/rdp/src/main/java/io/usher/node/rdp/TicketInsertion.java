package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.ProtocolException;
import java.util.Optional;

/** Puts a ticket into the first packet of a client whose bytes do not come from a listener, but through a tunnel. */
public final class TicketInsertion {
    private final ByteBuf received = Unpooled.buffer();
    private Optional<FirstPacket> complete = Optional.empty();

    /**
     * Takes more of the client's bytes, and returns the packet for the host once it is complete.
     *
     * @param ticket replaces the client's own routing token or cookie
     * @throws ProtocolException if the bytes are not exactly one connection request
     */
    public Optional<ByteBuf> add(ByteBuf bytes, String ticket) throws ProtocolException {
        FirstPacketParsing parsing = FirstPacketParser.parse(received.writeBytes(bytes));
        if (parsing instanceof FirstPacketParsing.Invalid invalid) {
            throw refusal(invalid.fault());
        }
        if (!(parsing instanceof FirstPacketParsing.Parsed parsed)) {
            return Optional.empty();
        }
        if (parsed.length() < received.readableBytes()) {
            throw refusal(FirstPacketParsing.Fault.TOO_EARLY);
        }
        complete = Optional.of(parsed.packet());
        return Optional.of(repeat(ticket));
    }

    /** Returns the complete packet again, with the ticket for another host. */
    public ByteBuf repeat(String ticket) {
        return complete.orElseThrow().routed(Optional.of(ticket));
    }

    private static ProtocolException refusal(FirstPacketParsing.Fault fault) {
        return new ProtocolException("expected an RDP connection request, found the fault " + fault);
    }
}
