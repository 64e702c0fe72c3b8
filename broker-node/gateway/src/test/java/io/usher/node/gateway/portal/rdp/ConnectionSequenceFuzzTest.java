package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.FuzzTarget;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The RDP packets that the gateway edits. Where the stream is cut must not matter. */
class ConnectionSequenceFuzzTest extends FuzzTarget {
    private static final LogonData LOGON = new LogonData("alice", "secret", "editor", 0x407)
            .from(new LogonData.Client(InetAddress.getLoopbackAddress(), Optional.of(ZoneId.of("Europe/Berlin"))));

    @Override
    protected List<byte[]> seeds() {
        return List.of(BrowserBytes.sequence().getBytes());
    }

    @Override
    protected boolean accepts(byte[] input) {
        Buffer whole;
        try {
            whole = new ConnectionSequence(LOGON, 2).pass(Buffer.buffer(input));
        } catch (RelayException refused) {
            return false;
        }
        ConnectionSequence split = new ConnectionSequence(LOGON, 2);
        Buffer half = Buffer.buffer(Arrays.copyOf(input, input.length / 2));
        Buffer rest = Buffer.buffer(Arrays.copyOfRange(input, half.length(), input.length));
        assertThat(Buffer.buffer().appendBuffer(split.pass(half)).appendBuffer(split.pass(rest)))
                .isEqualTo(whole);
        return split.isOver();
    }
}
