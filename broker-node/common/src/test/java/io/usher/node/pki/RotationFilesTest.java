package io.usher.node.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.usher.node.pki.RotationFiles.Fingerprints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotationFilesTest {

    private final Instant now = Instant.now();

    @TempDir
    private Path folder = Path.of("");

    private TlsDirectory directory;
    private X509Certificate old;
    private Fingerprints next;
    private RotationFiles files;

    @BeforeEach
    void begin() throws IOException {
        directory = new TlsDirectory(folder.resolve("b1"));
        SiteAuthority.found(directory, "bremen", "b1", List.of("b1.example", "127.0.0.1"), now);
        old = issuer(Purpose.CLIENT);
        next = RotationFiles.create(directory, now);
        files = new RotationFiles(directory, next);
    }

    private X509Certificate issuer(Purpose purpose) throws IOException {
        return SiteAuthority.in(directory).orElseThrow().certificate(purpose);
    }

    private static List<String> inFile(Path file) throws IOException {
        return AuthorityBundle.read(file).certificates().stream()
                .map(Succession::sha256)
                .toList();
    }

    private void takeAllSteps() throws IOException {
        files.trustBoth();
        files.showToBrokers(now);
        files.issueToClients();
        files.showToClients(now);
        files.dropOld();
    }

    @Test
    void showsClientsTheOldAuthorityUntilTheyHaveRenewed() throws IOException {
        files.trustBoth();
        assertThat(inFile(directory.authority())).containsExactly(Succession.sha256(old), next.authority());
        assertThat(issuer(Purpose.CLIENT)).isEqualTo(old);

        files.showToBrokers(now);
        assertThat(inFile(directory.peerCertificate())).endsWith(next.brokersAuthority());
        assertThat(inFile(directory.brokersAuthority())).hasSize(2);

        files.issueToClients();
        assertThat(inFile(directory.brokersAuthority())).containsExactly(next.brokersAuthority());
        assertThat(Succession.sha256(issuer(Purpose.CLIENT))).isEqualTo(next.authority());
        assertThat(issuer(Purpose.SERVER)).isEqualTo(old);
        assertThat(inFile(directory.apiCertificate())).endsWith(Succession.sha256(old));

        files.showToClients(now);
        assertThat(inFile(directory.apiCertificate())).endsWith(next.authority());
    }

    @Test
    void leavesNothingOfTheOldAuthorityAndMayBeRepeated() throws Exception {
        takeAllSteps();
        X509Certificate shown =
                PemFiles.readCertificates(directory.apiCertificate()).get(0);
        takeAllSteps();

        assertThat(PemFiles.readCertificates(directory.apiCertificate())).containsExactly(shown);
        assertThat(shown.getSubjectAlternativeNames()).hasSize(2);
        assertThat(inFile(directory.authority())).containsExactly(next.authority());
        assertThat(RotationFiles.isRotating(directory)).isFalse();
        assertThat(Files.getPosixFilePermissions(directory.authorityKey()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        try (Stream<Path> left = Files.list(directory.path())) {
            assertThat(left).hasSize(8);
        }
    }

    @Test
    void keepsAnAuthorityThatTheAdministratorAdded() throws IOException {
        X509Certificate added = Authority.create("company", now, Duration.ofDays(1))
                .credentials()
                .certificate();
        Files.writeString(directory.authority(), PemFiles.text(added), StandardOpenOption.APPEND);

        takeAllSteps();
        next = RotationFiles.create(directory, now);
        files = new RotationFiles(directory, next);
        takeAllSteps();

        assertThat(inFile(directory.authority())).containsExactly(next.authority(), Succession.sha256(added));
    }

    @Test
    void takesOnlyTheKeysThatTheSiteHasAgreedOn() throws IOException {
        AuthorityCopy agreed = files.copy().orElseThrow();
        AuthorityCopy other = new RotationFiles(directory, RotationFiles.create(directory, now))
                .copy()
                .orElseThrow();
        AuthorityCopy wrongKey =
                new AuthorityCopy(agreed.certificate(), other.key(), agreed.brokersCertificate(), agreed.brokersKey());

        assertThatIOException().isThrownBy(() -> files.receive(other));
        assertThatIOException().isThrownBy(() -> files.receive(wrongKey));
        assertThat(files.hasKeys()).isFalse();

        files.receive(agreed);
        assertThat(files.hasKeys()).isTrue();
    }
}
