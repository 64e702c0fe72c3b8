package io.usher.node.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityWarningsTest {

    @Test
    void namesTheCommandAYearBeforeTheEnd(@TempDir Path folder) throws IOException {
        TlsDirectory directory = new TlsDirectory(folder);
        Instant founded = Instant.parse("2026-03-01T12:00:00Z");
        SiteAuthority.found(directory, "bremen", "b1", List.of("b1.example"), founded);
        Instant late = founded.plus(Duration.ofDays(3_650 - 364));

        assertThat(AuthorityWarnings.of(directory, late.minus(Duration.ofDays(2))))
                .isEmpty();
        assertThat(AuthorityWarnings.of(directory, late).orElseThrow().toString())
                .contains("2036-02-27T12:00:00Z", "'usher ca rotate'");

        RotationFiles.create(directory, late);
        assertThat(AuthorityWarnings.of(directory, late).orElseThrow().toString())
                .contains("'usher ca status'");
    }
}
