package io.usher.node.cli.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.cli.Terminal;
import io.usher.node.testing.OpensslCertificates;
import io.usher.node.tls.SuppliedCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Where the password of a PFX file comes from. */
class CertificateOptionsTest {
    private record Typing(boolean isInteractive, String password) implements Terminal {
        @Override
        public boolean confirms(String question) {
            throw new AssertionError(question);
        }

        @Override
        public Optional<String> asksForSecret(String question) {
            return Optional.of(password);
        }
    }

    @Test
    void asksOnlyAtATerminal(@TempDir Path folder) throws IOException {
        Path pfx = OpensslCertificates.in(folder).pfx("-legacy", "secret");
        CertificateOptions options = CommandLine.populateCommand(new CertificateOptions(), pfx.toString());

        SuppliedCertificate supplied = options.read(new Typing(true, "secret"), Instant.now());

        assertThat(supplied.certificate().names()).containsExactly("desk.example.net");
        assertThatThrownBy(() -> options.read(new Typing(false, "secret"), Instant.now()))
                .hasMessageContaining("the PFX file has a password");
    }
}
