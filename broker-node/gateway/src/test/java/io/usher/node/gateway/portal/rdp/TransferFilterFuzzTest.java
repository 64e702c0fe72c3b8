package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.FuzzTarget;
import io.usher.proto.v1.Transfer;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The RDP packets that the gateway filters. Where the stream is cut must not matter. */
class TransferFilterFuzzTest extends FuzzTarget {
    private static final List<Transfer> TRANSFERS = List.of(
            Transfer.TRANSFER_CLIPBOARD_TO_HOST,
            Transfer.TRANSFER_CLIPBOARD_FROM_HOST,
            Transfer.TRANSFER_FILES_TO_HOST,
            Transfer.TRANSFER_FILES_FROM_HOST);

    @Override
    protected List<byte[]> seeds() {
        return IntStream.rangeClosed(2, 9)
                .mapToObj(type -> TransferFilterTest.chunk(1004, 1, type, "begin")
                        .appendBytes(new byte[] {4, 4, 0, 30})
                        .appendBuffer(TransferFilterTest.chunk(1004, 2, type, "end"))
                        .appendBuffer(TransferFilterTest.deviceList(3, 4))
                        .getBytes())
                .toList();
    }

    @Override
    protected boolean accepts(byte[] input) {
        Set<Transfer> blocked = Set.of(TRANSFERS.get(input.length % TRANSFERS.size()));
        Buffer whole;
        try {
            whole = new TransferFilter(ChannelRules.blocking(blocked)).pass(Buffer.buffer(input));
        } catch (RelayException refused) {
            return false;
        }
        TransferFilter split = new TransferFilter(ChannelRules.blocking(blocked));
        Buffer half = Buffer.buffer(Arrays.copyOf(input, input.length / 2));
        Buffer rest = Buffer.buffer(Arrays.copyOfRange(input, half.length(), input.length));
        assertThat(Buffer.buffer().appendBuffer(split.pass(half)).appendBuffer(split.pass(rest)))
                .isEqualTo(whole);
        return whole.length() > 0;
    }
}
