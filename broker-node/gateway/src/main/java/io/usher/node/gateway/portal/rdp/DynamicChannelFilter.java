package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the browser use only the dynamic channels (MS-RDPEDYC) of the picture, of the monitors and, if the resource
 * allows it, of the microphone. It believes only the host about which channel is which.
 */
final class DynamicChannelFilter {
    private static final int CREATE = 1;
    private static final int DATA = 3;
    private static final int CLOSE = 4;
    private static final int CAPABILITIES = 5;
    private static final int CAPABILITIES_RESPONSE_BYTES = 4;
    /** With a higher one, the host could compress. */
    private static final int MAX_VERSION = 2;

    private static final int ACCESS_DENIED = 0x80070005;

    // MS-RDPEGFX 2.2.2.13 and 2.2.2.18, the latter with one capability set.
    private static final int FRAME_ACKNOWLEDGE = 0x0d;
    private static final int FRAME_ACKNOWLEDGE_BYTES = 20;
    private static final int CAPS_ADVERTISE = 0x12;
    private static final int CAPS_ADVERTISE_BYTES = 22;

    // MS-RDPEDISP 2.2.2.2.
    private static final int MONITOR_LAYOUT = 2;
    private static final int LAYOUT_HEADER = 16;
    private static final int MONITOR_BYTES = 40;

    private static final int UNKNOWN = -1;

    private enum Service {
        GRAPHICS,
        DISPLAY_CONTROL,
        AUDIO_INPUT
    }

    /** @param body a view of what follows the id */
    private record Pdu(int command, long id, Buffer body) {
        static Pdu of(Buffer bytes) {
            int header = bytes.getUnsignedByte(0);
            int idBytes = 1 << (header & 3);
            long id = switch (idBytes) {
                case 1 -> bytes.getUnsignedByte(1);
                case 2 -> bytes.getUnsignedShortLE(1);
                case 4 -> bytes.getUnsignedIntLE(1);
                default -> throw RelayException.malformed("the id of a dynamic channel in 1, 2 or 4 bytes");
            };
            return new Pdu(header >> 4, id, bytes.slice(1 + idBytes, bytes.length()));
        }
    }

    private final ChannelRules rules;
    private final HostReader reader = new HostReader("this connection gets no dynamic channels");
    /** The static channels on which the host has spoken. */
    private final BitSet begun = new BitSet();
    /** The ids of the allowed channels that the host has asked for. */
    private final Map<Service, Long> ids = new EnumMap<>(Service.class);
    /** The static channel "drdynvc". */
    private int carrier = UNKNOWN;

    DynamicChannelFilter(ChannelRules rules) {
        this.rules = rules;
    }

    /** Takes the next bytes of the host, before the browser gets them. */
    void watchHost(Buffer bytes) {
        reader.read(bytes, packet -> {
            if (PacketEdits.isFromHost(packet) && !PacketEdits.isOnIoChannel(packet)) {
                fromHost(Chunk.of(packet));
            }
        });
        if (reader.isUnreadable()) {
            ids.clear();
        }
    }

    boolean carries(Chunk chunk) {
        return chunk.channel() == carrier;
    }

    /** Returns what the host gets of a packet that the browser has sent on the carrier. */
    Buffer filter(Buffer packet, Chunk chunk) {
        Buffer bytes = chunk.data();
        if (!chunk.isWhole()) {
            return Buffer.buffer();
        }
        if (bytes.getUnsignedByte(0) >> 4 == CAPABILITIES) {
            return onlyIf(
                    bytes.length() == CAPABILITIES_RESPONSE_BYTES && bytes.getUnsignedShortLE(2) <= MAX_VERSION,
                    packet);
        }
        Pdu pdu = Pdu.of(bytes);
        Optional<Service> service = ids.entrySet().stream()
                .filter(entry -> entry.getValue() == pdu.id())
                .map(Map.Entry::getKey)
                .findFirst();
        return switch (pdu.command()) {
            // The host gets an answer in any case, or its program would wait.
            case CREATE -> service.isPresent() && pdu.body().length() == Integer.BYTES ? packet : refusal(packet, pdu);
            case DATA ->
                onlyIf(service.filter(known -> allows(known, pdu.body())).isPresent(), packet);
            case CLOSE -> {
                // The host may now give the id to another channel, before the gateway sees that.
                service.ifPresent(ids::remove);
                yield onlyIf(pdu.body().length() == 0, packet);
            }
            default -> Buffer.buffer();
        };
    }

    private void fromHost(Chunk chunk) {
        // Only a channel's first message counts: later ones can hold what a user has put into a file.
        if (carrier == UNKNOWN && !begun.get(chunk.channel())) {
            begun.set(chunk.channel());
            carrier = isCapabilitiesRequest(chunk) ? chunk.channel() : UNKNOWN;
        } else if (carries(chunk) && chunk.isFirst()) {
            int command = chunk.data().getUnsignedByte(0) >> 4;
            if (command == CREATE || command == CLOSE) {
                Pdu pdu = Pdu.of(chunk.data());
                ids.values().remove(pdu.id());
                allowedService(pdu.body().toString(StandardCharsets.ISO_8859_1))
                        .ifPresent(service -> ids.put(service, pdu.id()));
            }
        }
    }

    private static boolean isCapabilitiesRequest(Chunk chunk) {
        Buffer data = chunk.data();
        return data.length() > 1 && data.getUnsignedByte(0) >> 4 == CAPABILITIES && data.getByte(1) == 0;
    }

    private Optional<Service> allowedService(String name) {
        return switch (name) {
            case "Microsoft::Windows::RDS::Graphics\0" -> Optional.of(Service.GRAPHICS);
            case "Microsoft::Windows::RDS::DisplayControl\0" -> Optional.of(Service.DISPLAY_CONTROL);
            case "AUDIO_INPUT\0" -> Optional.of(Service.AUDIO_INPUT).filter(service -> rules.microphone());
            default -> Optional.empty();
        };
    }

    private boolean allows(Service service, Buffer message) {
        return switch (service) {
            case GRAPHICS ->
                isOfType(message, FRAME_ACKNOWLEDGE, FRAME_ACKNOWLEDGE_BYTES)
                        || isOfType(message, CAPS_ADVERTISE, CAPS_ADVERTISE_BYTES);
            case DISPLAY_CONTROL ->
                isOfType(message, MONITOR_LAYOUT, LAYOUT_HEADER + MONITOR_BYTES)
                        || (rules.multipleMonitors()
                                && isOfType(message, MONITOR_LAYOUT, LAYOUT_HEADER + 2 * MONITOR_BYTES));
            case AUDIO_INPUT -> true;
        };
    }

    /** Both protocols begin with type and length. A host would take what follows that length for another message. */
    private static boolean isOfType(Buffer message, int type, int length) {
        return message.length() == length && message.getIntLE(0) == type && message.getIntLE(4) == length;
    }

    private static Buffer refusal(Buffer packet, Pdu response) {
        return Chunk.replace(
                packet,
                Buffer.buffer()
                        .appendByte((byte) (CREATE << 4 | 2))
                        .appendUnsignedIntLE(response.id())
                        .appendIntLE(ACCESS_DENIED));
    }

    private static Buffer onlyIf(boolean isAllowed, Buffer packet) {
        return isAllowed ? packet : Buffer.buffer();
    }
}
