package io.usher.node.gateway.portal.rdp;

import io.usher.proto.v1.Transfer;
import io.vertx.core.buffer.Buffer;
import java.util.Set;

/**
 * Enforces a resource's blocked transfers on the stream from the browser to the host. The host sends clipboard data and
 * files only on request, so this one direction is enough.
 *
 * <p>The user controls the browser, and could give a channel any name. So every virtual channel is read as the
 * clipboard (MS-RDPECLIP), and only the allowed clipboard messages pass. That also stops drives. Sound needs three
 * short messages, which read as clipboard messages without data. A printout counts as a file from the host. The
 * exception is the channel that the host has shown to carry the dynamic ones: see {@link DynamicChannelFilter}.
 *
 * <p>Requests to the session helper start with the type of the clipboard message that has the same effect. Its
 * tab_channel.py relies on no allowed message starting with a zero byte or with two hexadecimal digits.
 */
final class TransferFilter {
    private static final int X224_DATA = 0x02f0;
    private static final int SEND_DATA_REQUEST = 25;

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
    private static final int QUALITY_MODE = 12;

    private static final int NONE = -1;

    private final Set<Transfer> blocked;
    private final DynamicChannelFilter dynamicChannels;
    private final PacketSplitter splitter = new PacketSplitter();
    /** The channel on which an allowed message has begun and not ended. */
    private int openChannel = NONE;

    private boolean hasSentFormats;

    TransferFilter(ChannelRules rules) {
        this.blocked = rules.blocked();
        this.dynamicChannels = new DynamicChannelFilter(rules);
    }

    /** Takes the next bytes of the host, before the browser gets them. */
    void watchHost(Buffer bytes) {
        dynamicChannels.watchHost(bytes);
    }

    /**
     * Takes the next bytes of the browser, and returns those for the host. It holds back one packet at most, 64 KiB.
     *
     * @throws RelayException if they are not valid RDP
     */
    Buffer pass(Buffer bytes) {
        return splitter.rewrite(bytes, this::filter);
    }

    private Buffer filter(Buffer packet) {
        if (!PacketSplitter.isTpkt(packet)) {
            return packet;
        }
        if (packet.getUnsignedShort(4) != X224_DATA) {
            throw RelayException.malformed("X.224 data");
        }
        if (packet.getUnsignedByte(PacketEdits.MCS) >> 2 != SEND_DATA_REQUEST || PacketEdits.isOnIoChannel(packet)) {
            return packet;
        }
        Chunk chunk = Chunk.of(packet);
        if (dynamicChannels.carries(chunk)) {
            return dynamicChannels.filter(packet, chunk);
        }
        return blocked.isEmpty() ? packet : asClipboard(packet, chunk);
    }

    private Buffer asClipboard(Buffer packet, Chunk chunk) {
        int channel = chunk.channel();
        boolean hasType = chunk.isFirst() && chunk.data().length() >= CLIPBOARD_HEADER;
        int type = hasType ? chunk.data().getUnsignedShortLE(0) : NONE;
        boolean isAllowed = allows(type) || (hasType && chunk.isWhole() && isForSoundOrPrinter(chunk.data()));
        boolean passes = !chunk.isCompressed() && (chunk.isFirst() ? isAllowed : channel == openChannel);
        // A message of another channel may come between the chunks of a long one.
        if ((passes && !chunk.isLast()) || channel == openChannel) {
            openChannel = passes && !chunk.isLast() ? channel : NONE;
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
        return (type == WAVE_CONFIRM || type == TRAINING_CONFIRM || type == QUALITY_MODE)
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
        return Chunk.replace(packet, Buffer.buffer().appendIntLE(FORMAT_LIST).appendIntLE(0));
    }
}
