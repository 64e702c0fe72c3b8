package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.usher.node.testing.FuzzTarget;
import io.vertx.core.buffer.Buffer;
import java.net.ProtocolException;
import java.util.List;

/** The packets of an RD Gateway client, which arrive in two parts. */
class TunnelFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        Buffer all = Buffer.buffer();
        List.of(
                        ClientBytes.HANDSHAKE,
                        ClientBytes.createTunnel("token"),
                        ClientBytes.AUTHORIZE,
                        ClientBytes.createChannel("h1", 3389),
                        ClientBytes.data(new byte[8]),
                        ClientBytes.KEEP_ALIVE,
                        ClientBytes.CLOSE)
                .forEach(all::appendBuffer);
        return List.of(all.getBytes());
    }

    @Override
    protected boolean accepts(byte[] input) {
        PacketParser parser = new PacketParser();
        ByteBuf bytes = Unpooled.wrappedBuffer(input);
        int packets = 0;
        try {
            for (ByteBuf part : List.of(bytes.readSlice(input.length / 2), bytes)) {
                parser.add(part);
                while (parser.next().isPresent()) {
                    packets++;
                }
            }
            return packets > 0;
        } catch (ProtocolException refused) {
            return false;
        }
    }
}
