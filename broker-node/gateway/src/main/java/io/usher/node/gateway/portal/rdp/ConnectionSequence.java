package io.usher.node.gateway.portal.rdp;

import io.usher.node.gateway.portal.rdp.ironrdpfixes.FrameLimitFix;
import io.vertx.core.buffer.Buffer;

/** Follows the browser through the RDP connection sequence, and rewrites three of its packets. */
final class ConnectionSequence {
    /** The whole sequence takes some 2 KiB. This leaves the Client Info room to grow within MCS' lengths. */
    private static final int LARGEST_PACKET = 8 << 10;

    private enum Next {
        CONNECT_INITIAL,
        CLIENT_INFO,
        CONFIRM_ACTIVE,
        NOTHING
    }

    private final LogonData logon;
    private final int protocol;
    private final PacketSplitter splitter = new PacketSplitter();
    private Next next = Next.CONNECT_INITIAL;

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
        return splitter.rewrite(bytes, this::edit);
    }

    private Buffer edit(Buffer packet) {
        if (!isOver() && (!PacketSplitter.isTpkt(packet) || packet.length() > LARGEST_PACKET)) {
            throw RelayException.malformed("a TPKT packet of up to " + LARGEST_PACKET + " bytes");
        }
        if (next == Next.CONNECT_INITIAL && PacketEdits.isConnectInitial(packet)) {
            next = Next.CLIENT_INFO;
            return PacketEdits.connectInitial(packet, logon, protocol);
        }
        if (next == Next.CLIENT_INFO && PacketEdits.isClientInfo(packet)) {
            next = Next.CONFIRM_ACTIVE;
            return PacketEdits.clientInfo(packet, logon);
        }
        // A host may repeat the exchange of capabilities, as when it connects the user to an existing session.
        if ((next == Next.CONFIRM_ACTIVE || isOver()) && PacketEdits.isConfirmActive(packet)) {
            next = Next.NOTHING;
            FrameLimitFix.apply(packet.slice(PacketEdits.payload(packet), packet.length()));
        }
        return packet;
    }
}
