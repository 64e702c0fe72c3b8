package io.usher.node.gateway.portal.rdp;

import io.usher.proto.v1.Transfer;
import io.vertx.core.buffer.Buffer;
import java.util.Set;

/**
 * Enforces a resource's blocked transfers on the stream from the browser to the host. The host sends clipboard data and
 * files only on request, so this one direction is enough.
 *
 * <p>The user controls the browser, and could give a channel any name. So every virtual channel is read as the
 * clipboard (MS-RDPECLIP), and only the allowed clipboard messages pass. That also stops drives and dynamic channels.
 * Sound needs two confirmations, which read as clipboard messages without data. A printout counts as a file from the
 * host.
 *
 * <p>Requests to the session helper start with the type of the clipboard message that has the same effect. Its
 * tab_channel.py relies on no allowed message starting with a zero byte or with two hexadecimal digits.
 */
final class TransferFilter {
    private static final int X224_DATA = 0x02f0;
    private static final int SEND_DATA_REQUEST = 25;

    private static final int CHUNK_HEADER = 8;
    private static final int FIRST_CHUNK = 1;
    private static final int LAST_CHUNK = 2;
    /** The third byte of a chunk's flags; what is compressed cannot be checked. */
    private static final int COMPRESSION = 0xff0000;

    private static final int CLIPBOARD_HEADER = 8;
    private static final int FORMAT_LIST = 2;
    private static final int FORMAT_LIST_RESPONSE = 3;
    private static final int DATA_REQUEST = 4;
    private static final int DATA_RESPONSE = 5;
    private static final int CAPABILITIES = 7;
    private static final int FILE_REQUEST = 8;
    private static final int FILE_RESPONSE = 9;

    private static final int WAVE_CONFIRM = 5;
    private static final int TRAINING_CONFIRM = 6;

    private static final int NONE = -1;

    private final Set<Transfer> blocked;
    private final PacketSplitter splitter = new PacketSplitter();
    /** The channel on which an allowed message has begun and not ended. */
    private int openChannel = NONE;

    private boolean hasSentFormats;

    TransferFilter(Set<Transfer> blocked) {
        this.blocked = Set.copyOf(blocked);
    }

    /**
     * Takes the next bytes of the browser, and returns those for the host. It holds back one packet at most, 64 KiB.
     *
     * @throws RelayException if they are not valid RDP
     */
    Buffer pass(Buffer bytes) {
        return blocked.isEmpty() ? bytes : splitter.rewrite(bytes, this::filter);
    }

    private Buffer filter(Buffer packet) {
        if (!PacketSplitter.isTpkt(packet)) {
            return packet;
        }
        if (packet.getUnsignedShort(4) != X224_DATA) {
            throw RelayException.malformed("X.224 data");
        }
        boolean isVirtualChannel =
                packet.getUnsignedByte(PacketEdits.MCS) >> 2 == SEND_DATA_REQUEST && !PacketEdits.isOnIoChannel(packet);
        return isVirtualChannel ? chunk(packet) : packet;
    }

    private Buffer chunk(Buffer packet) {
        int channel = packet.getUnsignedShort(PacketEdits.CHANNEL);
        int header = PacketEdits.payload(packet);
        int flags = packet.getIntLE(header + 4);
        boolean isFirst = (flags & FIRST_CHUNK) != 0;
        boolean hasType = isFirst && packet.length() >= header + CHUNK_HEADER + CLIPBOARD_HEADER;
        int type = hasType ? packet.getUnsignedShortLE(header + CHUNK_HEADER) : NONE;
        boolean isWhole = hasType
                && (flags & LAST_CHUNK) != 0
                && packet.getIntLE(header) == packet.length() - header - CHUNK_HEADER;
        boolean isAllowed =
                allows(type) || (isWhole && isForSoundOrPrinter(packet.slice(header + CHUNK_HEADER, packet.length())));
        boolean passes = (flags & COMPRESSION) == 0 && (isFirst ? isAllowed : channel == openChannel);
        // A message of another channel may come between the chunks of a long one.
        if ((passes && (flags & LAST_CHUNK) == 0) || channel == openChannel) {
            openChannel = passes && (flags & LAST_CHUNK) == 0 ? channel : NONE;
        }
        if (type == CAPABILITIES) {
            // The client begins anew, since a host that was not ready has missed its first list.
            hasSentFormats = false;
        }
        if (type == FORMAT_LIST && !passes && !hasSentFormats) {
            hasSentFormats = true;
            return noFormats(packet);
        }
        return passes ? packet : Buffer.buffer();
    }

    private boolean isForSoundOrPrinter(Buffer message) {
        int type = message.getUnsignedShortLE(0);
        return (type == WAVE_CONFIRM || type == TRAINING_CONFIRM)
                ? message.length() == CLIPBOARD_HEADER
                : PrinterMessages.allows(message, allows(FILE_REQUEST));
    }

    private boolean allows(int type) {
        boolean toHost = !blocked.contains(Transfer.TRANSFER_CLIPBOARD_TO_HOST);
        boolean fromHost = !blocked.contains(Transfer.TRANSFER_CLIPBOARD_FROM_HOST);
        return switch (type) {
            case CAPABILITIES, FORMAT_LIST_RESPONSE -> true;
            case FORMAT_LIST, DATA_RESPONSE -> toHost;
            case DATA_REQUEST -> fromHost;
            case FILE_RESPONSE -> toHost && !blocked.contains(Transfer.TRANSFER_FILES_TO_HOST);
            case FILE_REQUEST -> fromHost && !blocked.contains(Transfer.TRANSFER_FILES_FROM_HOST);
            default -> false;
        };
    }

    /** The clipboard starts to work, in either direction, only after the client's first list of formats. */
    private static Buffer noFormats(Buffer packet) {
        return PacketEdits.withPayload(
                packet,
                Buffer.buffer()
                        .appendIntLE(CLIPBOARD_HEADER)
                        .appendIntLE(FIRST_CHUNK | LAST_CHUNK)
                        .appendIntLE(FORMAT_LIST)
                        .appendIntLE(0));
    }
}
