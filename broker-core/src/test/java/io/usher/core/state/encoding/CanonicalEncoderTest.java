package io.usher.core.state.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CanonicalEncoderTest {

    @Test
    void everyTextCountsAsItsUtf8WhereverItFallsInTheBuffer() throws NoSuchAlgorithmException {
        CanonicalEncoder encoder = new CanonicalEncoder();
        MessageDigest expected = MessageDigest.getInstance("SHA-256");
        for (int length = 0; length < 600; length++) {
            for (String text : List.of("a".repeat(length), "a".repeat(length % 7) + "ä", "Ā", "😀")) {
                encoder.write(text);
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                expected.update(ByteBuffer.allocate(9)
                        .put((byte) 's')
                        .putLong(bytes.length)
                        .array());
                expected.update(bytes);
            }
        }
        assertThat(encoder.finish()).isEqualTo(expected.digest());
    }
}
