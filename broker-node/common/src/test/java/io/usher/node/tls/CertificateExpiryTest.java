package io.usher.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.pki.Authority;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateExpiryTest {

    @Test
    void warnsFromAMonthBeforeACertificateEnds(@TempDir Path directory) throws Exception {
        Instant now = Instant.now();
        Authority authority = Authority.create("site", now, Duration.ofDays(825));
        PemFiles.write(directory, "ca", authority.credentials());
        List<Path> files = List.of(directory.resolve("ca.crt"));

        assertThat(CertificateExpiry.warnings(files, now.plus(Duration.ofDays(794))))
                .isEmpty();
        assertThat(CertificateExpiry.warnings(files, now.plus(Duration.ofDays(796))))
                .singleElement()
                .asString()
                .contains("ca.crt expires at ");
        assertThat(CertificateExpiry.warnings(files, now.plus(Duration.ofDays(826))))
                .singleElement()
                .asString()
                .contains("ca.crt expired at ");
    }

    @Test
    void refusesACertificateFromItsEndOn(@TempDir Path directory) throws Exception {
        Instant now = Instant.now();
        PemFiles.write(
                directory,
                "ca",
                Authority.create("site", now, Duration.ofDays(825)).credentials());
        Path file = directory.resolve("ca.crt");

        CertificateExpiry.requireValid(file, now.plus(Duration.ofDays(824)));
        assertThatThrownBy(() -> CertificateExpiry.requireValid(file, now.plus(Duration.ofDays(826))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ca.crt expired at ");
    }

    @Test
    void saysWhatItCannotRead(@TempDir Path directory) {
        Path missing = directory.resolve("ca.crt");

        assertThat(CertificateExpiry.warnings(List.of(missing), Instant.now()))
                .singleElement()
                .asString()
                .contains(missing.toString());
    }
}
