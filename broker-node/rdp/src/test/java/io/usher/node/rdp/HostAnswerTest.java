package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAnswerTest {

    /** Answers of xrdp 0.9.21 to clients that offer TLS, TLS alone, or nothing. */
    @ParameterizedTest
    @CsvSource({
        "030000130ed000001234000201080001000000, false, security_layer=tls",
        "030000130ed000001234000300080001000000, false, it demands TLS",
        "030000130ed000001234000300080003000000, true, it cannot read its key",
        "030000130ed000001234000201080000000000, true, security_layer=rdp",
        "0300000b06d00000123400, true, no negotiation",
    })
    void seesAHostThatDoesWithoutTls(String answer, boolean isWithout, String configuration) {
        assertThat(HostAnswer.isWithoutTls(Unpooled.wrappedBuffer(HexFormat.of().parseHex(answer))))
                .as(configuration)
                .isEqualTo(isWithout);
    }

    @Test
    void neverThrowsWhateverAHostSays() {
        Random random = new Random(20261223);
        byte[] good = HexFormat.of().parseHex("030000130ed000001234000201080000000000");
        for (int round = 0; round < 100_000; round++) {
            byte[] bytes = java.util.Arrays.copyOf(good, random.nextInt(good.length + 1));
            for (int change = random.nextInt(3); change > 0 && bytes.length > 0; change--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            ByteBuf in = Unpooled.wrappedBuffer(bytes);

            boolean isWithout = HostAnswer.isWithoutTls(in);

            assertThat(in.readableBytes()).isEqualTo(bytes.length);
            assertThat(isWithout && bytes.length < 11).isFalse();
        }
    }
}
