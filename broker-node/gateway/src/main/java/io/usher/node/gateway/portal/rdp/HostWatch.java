package io.usher.node.gateway.portal.rdp;

import io.usher.node.gateway.portal.rdp.HostEnding.Kind;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/** Finds in the stream of an agentless host why it ends the connection (MS-RDPBCGR 1.3.1.4). */
final class HostWatch {
    private static final int DISCONNECT_ULTIMATUM = 8;

    private static final int SEC_LICENSE_PKT = 0x80;
    private static final int LICENSING_TYPE = 4;
    private static final int LICENSING_CODE = 8;
    private static final int NEW_LICENSE = 3;
    private static final int ERROR_ALERT = 0xff;
    private static final int STATUS_VALID_CLIENT = 7;

    private static final int DEMAND_ACTIVE = 1;
    private static final int DATA = 7;
    private static final int REDIRECTION = 10;

    private static final int DATA_TYPE = 14;
    private static final int DATA_COMPRESSION = 15;
    private static final int DATA_BODY = 18;
    private static final int COMPRESSED = 0x20;
    private static final int SAVE_SESSION_INFO = 0x26;
    private static final int FONT_MAP = 0x28;
    private static final int SET_ERROR_INFO = 0x2f;
    /** The one kind of Save Session Info that also reports failed logons. */
    private static final int LOGON_EXTENDED_INFO = 3;

    private enum Phase {
        CONNECTING,
        LICENSED,
        ACTIVATING,
        /** The host can show a screen, which may be its logon window. */
        ACTIVE,
        LOGGED_ON
    }

    private final HostReader reader = new HostReader("a log-off on this connection will not be noticed");
    private Phase phase = Phase.CONNECTING;
    private Optional<HostEnding> ending = Optional.empty();

    /** Takes the next bytes of the host, and returns the first reason that it has given so far. */
    Optional<HostEnding> read(Buffer bytes) {
        reader.read(bytes, this::packet);
        return ending;
    }

    private void packet(Buffer packet) {
        int type = packet.getUnsignedByte(PacketEdits.MCS) >> 2;
        if (type == DISCONNECT_ULTIMATUM && isBefore(Phase.ACTIVE)) {
            // GNOME Remote Desktop leaves after licensing, without a code, if a client lacks the graphics pipeline.
            end(phase == Phase.LICENSED ? HostEnding.NEEDS_GRAPHICS : HostEnding.UNEXPLAINED);
        } else if (PacketEdits.isFromHost(packet) && PacketEdits.isOnIoChannel(packet)) {
            Buffer pdu = packet.slice(PacketEdits.payload(packet), packet.length());
            // Only licensing has security flags in the place of the length.
            int first = pdu.getUnsignedShortLE(0);
            if (isBefore(Phase.ACTIVATING) && first != pdu.length() && (first & SEC_LICENSE_PKT) != 0) {
                licensing(pdu);
            } else {
                shareControl(pdu);
            }
        }
    }

    private void licensing(Buffer pdu) {
        int type = pdu.getUnsignedByte(LICENSING_TYPE);
        if (type == ERROR_ALERT && pdu.getIntLE(LICENSING_CODE) != STATUS_VALID_CLIENT) {
            end(HostEnding.ofLicensingError(pdu.getIntLE(LICENSING_CODE)));
        } else if (type == ERROR_ALERT || type == NEW_LICENSE) {
            advance(Phase.LICENSED);
        }
    }

    private void shareControl(Buffer pdu) {
        int type = pdu.getUnsignedShortLE(2) & 0xf;
        if (type == DEMAND_ACTIVE) {
            advance(Phase.ACTIVATING);
        } else if (type == REDIRECTION) {
            end(HostEnding.REDIRECTED);
        } else if (type == DATA && (pdu.getByte(DATA_COMPRESSION) & COMPRESSED) == 0) {
            shareData(pdu);
        }
    }

    private void shareData(Buffer pdu) {
        int type = pdu.getUnsignedByte(DATA_TYPE);
        if (type == FONT_MAP) {
            advance(Phase.ACTIVE);
        } else if (type == SAVE_SESSION_INFO && pdu.getIntLE(DATA_BODY) != LOGON_EXTENDED_INFO) {
            advance(Phase.LOGGED_ON);
        } else if (type == SET_ERROR_INFO && pdu.getIntLE(DATA_BODY) != 0) {
            end(HostEnding.ofErrorInfo(pdu.getIntLE(DATA_BODY)));
        }
    }

    private void end(HostEnding given) {
        // xrdp announces no logon, and reports a log-off whenever it loses its X server, whose session may go on.
        if (ending.isPresent() || (phase == Phase.ACTIVE && given.kind() == Kind.LOGGED_OFF)) {
            return;
        }
        if (isBefore(Phase.ACTIVE)) {
            ending = Optional.of(given.as(Kind.REFUSED));
        } else if (phase == Phase.LOGGED_ON && given.kind() == Kind.REFUSED) {
            ending = Optional.of(given.as(Kind.DISCONNECTED));
        } else {
            ending = Optional.of(given);
        }
    }

    private void advance(Phase reached) {
        if (isBefore(reached)) {
            phase = reached;
        }
    }

    private boolean isBefore(Phase other) {
        return phase.compareTo(other) < 0;
    }
}
