package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.usher.node.testing.FuzzTarget;
import java.util.List;

/** The first TLS record of a browser or a CA. */
class ClientHelloFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() throws Exception {
        return List.of(ClientHelloTest.hello("desk.example", "acme-tls/1"));
    }

    @Override
    protected boolean accepts(byte[] input) {
        ByteBuf received = Unpooled.wrappedBuffer(input);
        boolean isValidation = received.isReadable()
                && !ClientHello.isIncomplete(received)
                && ClientHello.validatedName(received).isPresent();
        assertThat(received.readableBytes()).isEqualTo(input.length);
        return isValidation;
    }
}
