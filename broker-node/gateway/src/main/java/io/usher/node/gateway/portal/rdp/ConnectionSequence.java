package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;

/**
 * Splits the browser's stream into packets and rewrites three of them during the RDP connection sequence. After that,
 * it leaves the bytes alone.
 */
final class ConnectionSequence {
    /** The whole sequence takes some 2 KiB. This leaves the Client Info room to grow within MCS' lengths. */
    private static final int LARGEST_PACKET = 8 << 10;

    private static final int TPKT_VERSION = 3;
    private static final int TPKT_HEADER = 4;
    private static final int SMALLEST_PACKET = 8;

    private enum Next {
        CONNECT_INITIAL,
        CLIENT_INFO,
        CONFIRM_ACTIVE,
        NOTHING
    }

    private final LogonData logon;
    private final int protocol;
    private Next next = Next.CONNECT_INITIAL;
    private Buffer unfinished = Buffer.buffer();

    /** @param protocol the security protocol that the host has chosen */
    ConnectionSequence(LogonData logon, int protocol) {
        this.protocol = protocol;
        this.logon = logon;
    }

    boolean isOver() {
        return next == Next.NOTHING;
    }

    /**
     * Takes the next bytes of the browser, and returns those for the host.
     *
     * @throws RelayException if they are not valid RDP
     */
    Buffer pass(Buffer bytes) {
        if (isOver()) {
            return bytes;
        }
        Buffer in = unfinished.appendBuffer(bytes);
        Buffer out = Buffer.buffer();
        int start = 0;
        while (!isOver() && in.length() - start >= TPKT_HEADER) {
            int length = in.getUnsignedShort(start + 2);
            if (in.getByte(start) != TPKT_VERSION || length < SMALLEST_PACKET || length > LARGEST_PACKET) {
                throw RelayException.malformed("a TPKT packet of up to " + LARGEST_PACKET + " bytes");
            }
            if (in.length() - start < length) {
                break;
            }
            out.appendBuffer(edit(Buffer.buffer(in.getBytes(start, start + length))));
            start += length;
        }
        unfinished = start == 0 ? in : Buffer.buffer(in.getBytes(start, in.length()));
        return isOver() ? out.appendBuffer(unfinished) : out;
    }

    private Buffer edit(Buffer packet) {
        try {
            if (next == Next.CONNECT_INITIAL && PacketEdits.isConnectInitial(packet)) {
                next = Next.CLIENT_INFO;
                return PacketEdits.connectInitial(packet, logon, protocol);
            }
            if (next == Next.CLIENT_INFO && PacketEdits.isClientInfo(packet)) {
                next = Next.CONFIRM_ACTIVE;
                return PacketEdits.clientInfo(packet, logon);
            }
            if (next == Next.CONFIRM_ACTIVE && PacketEdits.isConfirmActive(packet)) {
                next = Next.NOTHING;
                return PacketEdits.confirmActive(packet);
            }
            return packet;
        } catch (IndexOutOfBoundsException e) {
            throw RelayException.malformed("a packet that matches its length fields");
        }
    }
}
