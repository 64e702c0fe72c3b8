package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.FuzzTarget;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The RDP packets of a host that the gateway reads. Where the stream is cut must not matter. */
class HostWatchFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return Stream.of("unlicensed", "licensed redirect", "ultimatum", "active logon picture pointer clipboard 12")
                .map(script -> HostBytes.of(script).getBytes())
                .toList();
    }

    @Override
    protected boolean accepts(byte[] input) {
        Optional<HostEnding> whole = new HostWatch().read(Buffer.buffer(input));
        assertThat(HostWatchTest.inPieces(Buffer.buffer(input), 1 + input.length % 7))
                .isEqualTo(whole);
        return whole.isPresent();
    }
}
