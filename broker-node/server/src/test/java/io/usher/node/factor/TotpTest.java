package io.usher.node.factor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpTest {

    private static final byte[] SECRET = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);

    @ParameterizedTest
    @CsvSource({"59,287082", "1111111109,081804", "1234567890,005924", "20000000000,353130"})
    void theCodesOfRfc6238WorkForOneStepEitherWay(long second, String code) {
        Instant time = Instant.ofEpochSecond(second);

        for (int offset = -30; offset <= 30; offset += 30) {
            assertThat(Totp.stepOf(SECRET, code, time.plusSeconds(offset))).hasValue(second / 30);
        }
        assertThat(Totp.stepOf(SECRET, code, time.plusSeconds(60))).isEmpty();
        assertThat(Totp.stepOf(SECRET, code, time.minusSeconds(60))).isEmpty();
    }

    @Test
    void aNameStaysInTheLabel() {
        assertThat(Totp.uri(SECRET, "Usher", "a b?secret=X"))
                .isEqualTo(
                        "otpauth://totp/Usher:a%20b%3Fsecret%3DX?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Usher");
    }
}
