package io.usher.node.gateway.portal.rdp;

import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.CARRIER;
import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.DISPLAY;
import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.GRAPHICS;
import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.OTHER;
import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.accept;
import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.hostAsksFor;
import static io.usher.node.gateway.portal.rdp.DynamicChannelFilterTest.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.FuzzTarget;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Both directions of the dynamic channels. Nothing that passes may open or use a forbidden one. */
class DynamicChannelFuzzTest extends FuzzTarget {
    private static final ChannelRules RULES = ChannelRules.blocking(Set.of());
    private static final int LONGEST_PDU = 5 + 56;

    @Override
    protected List<byte[]> seeds() {
        return Stream.of(
                        accept(OTHER).appendBuffer(message(OTHER, 6, 100)),
                        accept(GRAPHICS).appendBuffer(message(GRAPHICS, 0x0d, 20)),
                        message(DISPLAY, 2, 56),
                        hostAsksFor("AUDIO_INPUT"))
                .map(Buffer::getBytes)
                .toList();
    }

    @Override
    protected boolean accepts(byte[] input) {
        new TransferFilter(RULES).watchHost(Buffer.buffer(input));
        TransferFilter filter = new TransferFilter(RULES);
        filter.watchHost(hostAsksFor("AUDIO_INPUT"));
        Buffer passed;
        try {
            passed = filter.pass(Buffer.buffer(input));
        } catch (RelayException refused) {
            return false;
        }
        new PacketSplitter().inspect(passed, packet -> {
            if (packet.getUnsignedByte(PacketEdits.MCS) >> 2 == 25
                    && packet.getUnsignedShort(PacketEdits.CHANNEL) == CARRIER) {
                assertHarmless(Chunk.of(packet).data());
            }
        });
        return passed.length() > 0;
    }

    private static void assertHarmless(Buffer pdu) {
        int command = pdu.getUnsignedByte(0) >> 4;
        boolean isAcceptance = command == 1 && pdu.getIntLE(pdu.length() - 4) >= 0;
        assertThat(command).isIn(1, 3, 4, 5);
        assertThat(pdu.length()).isLessThanOrEqualTo(LONGEST_PDU);
        if (isAcceptance || command == 3) {
            assertThat((int) pdu.getByte(1)).isIn(GRAPHICS, DISPLAY);
        }
    }
}
