package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The three packets of the browser's RDP client that the gateway edits (MS-RDPBCGR 2.2.1.3, 2.2.1.11, 2.2.1.13.2). Each
 * method takes one whole TPKT packet, and throws {@link IndexOutOfBoundsException} if its lengths do not fit it.
 */
final class PacketEdits {
    /** Where MCS begins, behind TPKT and X.224. */
    private static final int MCS = 7;

    private static final int CONNECT_INITIAL = 0x7f65;
    private static final int SEND_DATA_REQUEST = 0x64;
    /** Where a Send Data Request has the length of its payload: one byte, or two if the top bit is set. */
    private static final int PAYLOAD_LENGTH = 13;

    private static final int LONG_LENGTH = 0x8000;

    /** The key of H.221 before the client's data blocks, of which the core data are the first. */
    private static final String CLIENT_KEY = "Duca";

    private static final int CORE_DATA = 0xc001;
    private static final int KEYBOARD_LAYOUT = 16;
    private static final int HIGH_COLOUR_DEPTH = 140;
    private static final int EARLY_CAPABILITIES = 144;
    private static final int SELECTED_PROTOCOL = 212;
    private static final int WANTS_32_BIT = 0x0002;

    private static final int SEC_INFO_PKT = 0x0040;
    private static final int INFO_FLAGS = 8;
    private static final int INFO_LENGTHS = 12;
    private static final int INFO_TEXTS = 5;
    private static final int INFO_AUTOLOGON = 0x0008;
    private static final int INFO_UNICODE = 0x0010;

    private static final int CONFIRM_ACTIVE = 3;
    private static final int SOURCE_LENGTH = 12;
    private static final int FRAME_ACKNOWLEDGE = 0x1e;
    private static final int UNACKNOWLEDGED_FRAMES = 4;

    private PacketEdits() {}

    static boolean isConnectInitial(Buffer packet) {
        return packet.getUnsignedShort(MCS) == CONNECT_INITIAL;
    }

    /**
     * Sets the keyboard layout, and asks for 32-bit colour: at lower depths the browser client skews xrdp's image.
     *
     * @param protocol what the host has chosen, and expects to be repeated; the browser was told TLS in any case
     */
    static Buffer connectInitial(Buffer packet, LogonData logon, int protocol) {
        int key = packet.toString(StandardCharsets.ISO_8859_1).indexOf(CLIENT_KEY);
        int core = key + CLIENT_KEY.length() + 2;
        if (key < 0 || packet.getUnsignedShortLE(core) != CORE_DATA) {
            throw RelayException.malformed("core data in the MCS Connect Initial");
        }
        // A setter would make a short packet longer.
        Objects.checkFromIndexSize(core + SELECTED_PROTOCOL, Integer.BYTES, packet.length());
        int capabilities = packet.getUnsignedShortLE(core + EARLY_CAPABILITIES);
        return packet.setIntLE(core + KEYBOARD_LAYOUT, logon.keyboardLayout())
                .setIntLE(core + SELECTED_PROTOCOL, protocol)
                .setUnsignedShortLE(core + HIGH_COLOUR_DEPTH, 24)
                .setUnsignedShortLE(core + EARLY_CAPABILITIES, capabilities | WANTS_32_BIT);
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
        int flags = packet.getIntLE(start + INFO_FLAGS) & ~INFO_AUTOLOGON;
        if ((flags & INFO_UNICODE) == 0 || rest > packet.length()) {
            throw RelayException.malformed("a Client Info with five Unicode strings");
        }
        List<String> texts = List.of(logon.domain(), logon.account(), logon.password(), logon.commandLine(), "");
        Buffer info = packet.getBuffer(start, start + INFO_FLAGS)
                .appendIntLE(logon.password().isEmpty() ? flags : flags | INFO_AUTOLOGON);
        texts.forEach(text -> info.appendUnsignedShortLE(2 * text.length()));
        texts.forEach(text -> info.appendBytes((text + '\0').getBytes(StandardCharsets.UTF_16LE)));
        info.appendBytes(packet.getBytes(rest, packet.length()));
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
        return isData(packet) && (packet.getUnsignedShortLE(payload(packet) + 2) & 0xf) == CONFIRM_ACTIVE;
    }

    /**
     * Allows four unacknowledged frames. The client's twenty would delay the echo of a key by seconds, and with two the
     * host would spend much of each round trip waiting.
     */
    static Buffer confirmActive(Buffer packet) {
        int start = payload(packet);
        int count = start + SOURCE_LENGTH + 4 + packet.getUnsignedShortLE(start + SOURCE_LENGTH);
        int capability = count + 4;
        for (int left = packet.getUnsignedShortLE(count); left > 0; left--) {
            int length = packet.getUnsignedShortLE(capability + 2);
            if (length < 4 || capability + length > packet.length()) {
                throw RelayException.malformed("capabilities that fit the Confirm Active");
            }
            if (packet.getUnsignedShortLE(capability) == FRAME_ACKNOWLEDGE && length >= 8) {
                packet.setIntLE(capability + 4, UNACKNOWLEDGED_FRAMES);
            }
            capability += length;
        }
        return packet;
    }

    private static boolean isData(Buffer packet) {
        return packet.getUnsignedByte(MCS) == SEND_DATA_REQUEST;
    }

    /** Where the payload of a Send Data Request begins. */
    static int payload(Buffer packet) {
        return PAYLOAD_LENGTH + ((packet.getUnsignedShort(PAYLOAD_LENGTH) & LONG_LENGTH) == 0 ? 1 : 2);
    }
}
