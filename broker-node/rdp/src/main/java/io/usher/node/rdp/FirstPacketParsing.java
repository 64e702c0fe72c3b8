package io.usher.node.rdp;

import java.util.Locale;

/** The result of parsing the first bytes of a connection. */
sealed interface FirstPacketParsing {

    /** The bytes begin a first packet; more are needed. */
    record Incomplete() implements FirstPacketParsing {}

    /**
     * The bytes begin with a complete first packet.
     *
     * @param packet the parsed packet
     * @param length how many bytes it took, a preconnection PDU before it included
     */
    record Parsed(FirstPacket packet, int length) implements FirstPacketParsing {}

    /**
     * The bytes cannot become a first packet, whatever follows.
     *
     * @param fault what is wrong
     */
    record Invalid(Fault fault) implements FirstPacketParsing {}

    /** What is wrong with a first packet. */
    enum Fault implements Reason {
        /** Neither a TPKT header nor a preconnection PDU. */
        NOT_RDP,
        /** A preconnection PDU of an unknown version, or whose lengths do not fit each other. */
        PRECONNECTION,
        /** Lengths that do not fit each other or a connection request. */
        LENGTH,
        /** An X.224 packet of another kind or class. */
        NOT_A_CONNECTION_REQUEST,
        /** A token that is not ASCII, or a token or cookie with control characters or without CR LF at its end. */
        ROUTING,
        /** Something other than one negotiation request after the token. */
        NEGOTIATION,
        /** Bytes after the first packet before it was answered. */
        TOO_EARLY;

        @Override
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
