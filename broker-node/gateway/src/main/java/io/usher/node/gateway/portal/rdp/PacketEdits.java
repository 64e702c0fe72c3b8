package io.usher.node.gateway.portal.rdp;

import io.usher.node.gateway.portal.rdp.ironrdpfixes.ClientInfoFixes;
import io.usher.node.gateway.portal.rdp.ironrdpfixes.CoreDataFixes;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * Recognizes the packets of the connection sequence, and puts the gateway's logon into them (MS-RDPBCGR 2.2.1.3,
 * 2.2.1.11). Each method takes one whole packet, and throws {@link IndexOutOfBoundsException} if its lengths do not fit
 * it.
 */
final class PacketEdits {
    /** Where MCS begins, behind TPKT and X.224. */
    static final int MCS = 7;

    /** Where a Send Data Request or Indication names its channel. */
    static final int CHANNEL = 10;

    private static final int IO_CHANNEL = 1003;

    private static final int CONNECT_INITIAL = 0x7f65;
    private static final int SEND_DATA_REQUEST = 0x64;
    private static final int SEND_DATA_INDICATION = 0x68;
    /** Where a Send Data Request has the length of its payload: one byte, or two if the top bit is set. */
    private static final int PAYLOAD_LENGTH = 13;

    private static final int LONG_LENGTH = 0x8000;

    /** The key of H.221 before the client's data blocks, of which the core data are the first. */
    private static final String CLIENT_KEY = "Duca";

    private static final int CORE_DATA = 0xc001;
    private static final int SELECTED_PROTOCOL = 212;

    private static final int SEC_INFO_PKT = 0x0040;
    private static final int INFO_FLAGS = 8;
    private static final int INFO_LENGTHS = 12;
    private static final int INFO_TEXTS = 5;
    private static final int INFO_AUTOLOGON = 0x0008;
    private static final int INFO_UNICODE = 0x0010;
    /** It would hide the host's channels from {@link DynamicChannelFilter}. */
    private static final int INFO_COMPRESSION = 0x0080;

    private static final int CONFIRM_ACTIVE = 3;

    private PacketEdits() {}

    static boolean isConnectInitial(Buffer packet) {
        return packet.getUnsignedShort(MCS) == CONNECT_INITIAL;
    }

    /**
     * Edits the core data.
     *
     * @param protocol what the host has chosen, and expects to be repeated; the browser was told TLS in any case
     */
    static Buffer connectInitial(Buffer packet, LogonData logon, int protocol) {
        int key = packet.toString(StandardCharsets.ISO_8859_1).indexOf(CLIENT_KEY);
        int core = key + CLIENT_KEY.length() + 2;
        if (key < 0 || packet.getUnsignedShortLE(core) != CORE_DATA) {
            throw RelayException.malformed("core data in the MCS Connect Initial");
        }
        Buffer data = packet.slice(core, core + SELECTED_PROTOCOL + Integer.BYTES);
        data.setIntLE(SELECTED_PROTOCOL, protocol);
        CoreDataFixes.setKeyboardLayout(data, logon.keyboardLayout());
        CoreDataFixes.request32BitColour(data);
        // No xrdp has NLA.
        if (logon.needsWholeTiles() && protocol == HostConnector.TLS) {
            CoreDataFixes.shrinkToWholeTiles(data);
        }
        return packet;
    }

    static boolean isClientInfo(Buffer packet) {
        return isData(packet) && packet.getUnsignedShortLE(payload(packet)) == SEC_INFO_PKT;
    }

    /** Replaces domain, user, password, shell and directory, so that the browser controls none of them. */
    static Buffer clientInfo(Buffer packet, LogonData logon) {
        int start = payload(packet);
        int rest = start + INFO_LENGTHS + 2 * INFO_TEXTS;
        for (int text = 0; text < INFO_TEXTS; text++) {
            rest += packet.getUnsignedShortLE(start + INFO_LENGTHS + 2 * text) + 2;
        }
        int flags =
                ClientInfoFixes.allowSound(packet.getIntLE(start + INFO_FLAGS)) & ~(INFO_AUTOLOGON | INFO_COMPRESSION);
        if ((flags & INFO_UNICODE) == 0 || rest > packet.length()) {
            throw RelayException.malformed("a Client Info with five Unicode strings");
        }
        List<String> texts = List.of(logon.domain(), logon.account(), logon.password(), logon.commandLine(), "");
        Buffer info = packet.getBuffer(start, start + INFO_FLAGS)
                .appendIntLE(logon.password().isEmpty() ? flags : flags | INFO_AUTOLOGON);
        texts.forEach(text -> info.appendUnsignedShortLE(2 * text.length()));
        texts.forEach(text -> info.appendBytes((text + '\0').getBytes(StandardCharsets.UTF_16LE)));
        Buffer extended = packet.slice(rest, packet.length());
        logon.client()
                .flatMap(LogonData.Client::timeZone)
                .ifPresent(zone -> ClientInfoFixes.setTimeZone(extended, ZonedDateTime.now(zone)));
        info.appendBuffer(logon.client()
                .map(client -> ClientInfoFixes.withAddress(extended, client.address()))
                .orElse(extended));
        return withPayload(packet, info);
    }

    /** The same Send Data Request with another payload. */
    static Buffer withPayload(Buffer packet, Buffer payload) {
        Buffer edited = packet.getBuffer(0, PAYLOAD_LENGTH)
                .appendUnsignedShort(LONG_LENGTH | payload.length())
                .appendBuffer(payload);
        return edited.setUnsignedShort(2, edited.length());
    }

    static boolean isConfirmActive(Buffer packet) {
        return isData(packet)
                && isOnIoChannel(packet)
                && (packet.getUnsignedShortLE(payload(packet) + 2) & 0xf) == CONFIRM_ACTIVE;
    }

    /** That channel carries input, and everything else that is not a virtual channel. */
    static boolean isOnIoChannel(Buffer packet) {
        return packet.getUnsignedShort(CHANNEL) == IO_CHANNEL;
    }

    /** Whether a TPKT packet is a Send Data Indication. */
    static boolean isFromHost(Buffer packet) {
        return packet.getUnsignedByte(MCS) >> 2 == SEND_DATA_INDICATION >> 2;
    }

    private static boolean isData(Buffer packet) {
        return PacketSplitter.isTpkt(packet) && packet.getUnsignedByte(MCS) == SEND_DATA_REQUEST;
    }

    /** Where the payload of a Send Data Request or Indication begins. */
    static int payload(Buffer packet) {
        return PAYLOAD_LENGTH + ((packet.getUnsignedShort(PAYLOAD_LENGTH) & LONG_LENGTH) == 0 ? 1 : 2);
    }
}
