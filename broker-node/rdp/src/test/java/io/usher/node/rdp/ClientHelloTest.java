package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.usher.node.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;

/** Only a CA's validation is diverted from the web server, whatever a client sends. */
class ClientHelloTest {

    static byte[] hello(String name, String... protocols) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(name.isEmpty() ? List.of() : List.of(new SNIHostName(name)));
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), out);
        return Arrays.copyOf(out.array(), out.position());
    }

    @Test
    void findsTheNameOfAValidationAlone() throws Exception {
        assertThat(ClientHello.validatedName(Unpooled.wrappedBuffer(hello("Desk.Example", "acme-tls/1"))))
                .contains("desk.example");
        for (byte[] other : List.of(
                hello("desk.example"),
                hello("desk.example", "h2", "http/1.1"),
                hello("desk.example", "acme-tls/1", "h2"),
                hello("", "acme-tls/1"))) {
            assertThat(ClientHello.validatedName(Unpooled.wrappedBuffer(other))).isEmpty();
        }
    }

    @Test
    void waitsForOneRecordAtMost() throws Exception {
        byte[] hello = hello("desk.example", "acme-tls/1");
        for (int length = 1; length <= hello.length; length++) {
            assertThat(ClientHello.isIncomplete(Unpooled.wrappedBuffer(hello, 0, length)))
                    .isEqualTo(length < hello.length);
        }
        assertThat(ClientHello.isIncomplete(Unpooled.wrappedBuffer(new byte[] {22, 3, 1, 0x40, 1})))
                .isFalse();
        assertThat(ClientHello.isIncomplete(Unpooled.wrappedBuffer(new byte[] {'G'})))
                .isFalse();
    }

    @Test
    void neitherThrowsNorConsumesForDamagedBytes() throws Exception {
        long seed = Seeds.first();
        System.out.println("ClientHelloTest: -Dusher.seed=" + seed);
        Random random = new Random(seed);
        byte[] hello = hello("desk.example", "acme-tls/1");
        for (int round = 0; round < 10_000; round++) {
            byte[] bytes = Arrays.copyOf(hello, random.nextBoolean() ? hello.length : 1 + random.nextInt(1_000));
            for (int damage = random.nextInt(6); damage > 0; damage--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            ByteBuf received = Unpooled.wrappedBuffer(bytes);

            boolean isIncomplete = ClientHello.isIncomplete(received);
            boolean isValidation = ClientHello.validatedName(received).isPresent();

            assertThat(isIncomplete && isValidation).as("seed %d", seed).isFalse();
            assertThat(received.readableBytes()).as("seed %d", seed).isEqualTo(bytes.length);
        }
    }
}
