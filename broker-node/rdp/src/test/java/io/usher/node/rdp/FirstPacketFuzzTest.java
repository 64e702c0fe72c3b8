package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.usher.node.testing.FuzzTarget;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The first packet of an RDP client, and the host's answer to it. */
class FirstPacketFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        String plain = RdpBytes.request("Cookie: mstshash=alice", RdpBytes.NEGOTIATION);
        String correlated = RdpBytes.request("ticket", "0108080003000000" + "06002400" + "00".repeat(32));
        String preconnection = "14000000000000000200000000000000" + "01004100";
        return Stream.of(plain, correlated, preconnection + plain)
                .map(HexFormat.of()::parseHex)
                .toList();
    }

    @Override
    protected boolean accepts(byte[] input) {
        var _ = HostAnswer.isWithoutTls(Unpooled.wrappedBuffer(input));
        FirstPacketParsing parsing = FirstPacketParser.parse(Unpooled.wrappedBuffer(input));
        if (parsing instanceof FirstPacketParsing.Incomplete) {
            assertThat(input.length).isLessThan(FirstPacketParser.MAXIMUM_BYTES);
        }
        if (!(parsing instanceof FirstPacketParsing.Parsed parsed)) {
            return false;
        }
        var forwarded = (FirstPacketParsing.Parsed)
                FirstPacketParser.parse(parsed.packet().routed(Optional.empty()));
        assertThat(forwarded.packet().routing()).isEqualTo(new Routing.None());
        assertThat(forwarded.packet().offersTls()).isEqualTo(parsed.packet().offersTls());
        return true;
    }
}
