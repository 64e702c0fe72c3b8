package io.usher.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.testing.OpensslCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate that browsers would refuse is refused before it is installed. */
class SuppliedCertificateTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);

    private final Authority authority = Authority.create("Corp CA", NOW.minus(YEAR), YEAR.multipliedBy(10));
    private final X509Certificate issuer = authority.credentials().certificate();
    private final KeyPair keys = Authority.newKeys();

    @TempDir
    private Path folder;

    private X509Certificate issue(Purpose purpose, Instant from, String... names) {
        Holder holder = new Holder("desk", List.of(), List.of(names));
        return authority.certify(keys.getPublic(), holder, purpose, from, Duration.ofDays(90));
    }

    private SuppliedCertificate read(X509Certificate... certificates) throws Exception {
        Path key = Files.writeString(folder.resolve("desk.key"), PemFiles.text(keys.getPrivate()));
        Path chain = Files.writeString(folder.resolve("desk.crt"), PemFiles.text(certificates));
        return SuppliedCertificate.read(List.of(chain), key, () -> "", NOW);
    }

    private void assertRefused(String why, X509Certificate... certificates) {
        assertThatThrownBy(() -> read(certificates))
                .isInstanceOf(GeneralSecurityException.class)
                .hasMessageContaining(why);
    }

    @Test
    void takesTheCurrentChainOutOfABundleInAnyOrder() throws Exception {
        X509Certificate expired = issue(Purpose.SERVER, NOW.minus(YEAR), "desk.example");
        X509Certificate current = issue(Purpose.SERVER, NOW, "desk.example");
        X509Certificate unrelated =
                Authority.create("Other CA", NOW, YEAR).credentials().certificate();

        SuppliedCertificate found = read(issuer, expired, unrelated, current);

        assertThat(found.certificate().chain()).containsExactly(current, issuer);
        assertThat(found.privateAuthority()).contains("CN=Corp CA");
    }

    @ParameterizedTest
    @CsvSource({"-legacy,x", "-legacy,''", "-legacy,Grüße", "'',x", "'',''", "'',Grüße"})
    void readsAPfxFile(String options, String password) throws Exception {
        Path pfx = OpensslCertificates.in(folder).pfx(options, password);

        assertThat(readPfx(pfx, password).certificate().chain()).hasSize(2);
    }

    @Test
    void saysWhyAPfxFileCannotBeRead() throws Exception {
        OpensslCertificates files = OpensslCertificates.in(folder);
        Path pfx = files.pfx("-legacy", "x");

        assertThatThrownBy(() -> readPfx(pfx, "")).hasMessageEndingWith("is required");
        assertThatThrownBy(() -> readPfx(pfx, "y")).hasMessageEndingWith("is wrong");
        assertThatThrownBy(() -> readPfx(pfx, "ü")).hasMessageEndingWith("is wrong");
        Files.write(pfx, Arrays.copyOf(Files.readAllBytes(pfx), 500));
        assertThatThrownBy(() -> readPfx(pfx, "x")).hasMessageContaining("damaged");
        assertThatThrownBy(() -> readPfx(files.pfx("-nokeys", "x"), "x")).hasMessageContaining("with its private key");
    }

    private static SuppliedCertificate readPfx(Path pfx, String password) throws Exception {
        return SuppliedCertificate.read(List.of(pfx), pfx, () -> password, Instant.now());
    }

    @Test
    void leavesOutAnExpiredCrossCertificate() throws Exception {
        Path made = OpensslCertificates.in(folder).folder();
        List<Path> files = List.of(made.resolve("leaf.crt"), made.resolve("cross.crt"), made.resolve("issuer.crt"));

        SuppliedCertificate found = SuppliedCertificate.read(files, made.resolve("leaf.key"), () -> "", Instant.now());

        assertThat(found.certificate().chain()).hasSize(2);
        assertThat(found.omitted()).contains("CN=root");
        assertThat(found.privateAuthority()).contains("CN=root");
    }

    @Test
    void refusesACurveThatChromiumLacks() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(521);
        KeyPair large = generator.generateKeyPair();
        Holder holder = new Holder("desk", List.of(), List.of("desk.example"));
        X509Certificate leaf = authority.certify(large.getPublic(), holder, Purpose.SERVER, NOW, YEAR);
        Path file = Files.writeString(
                folder.resolve("desk.pem"), PemFiles.text(large.getPrivate()) + PemFiles.text(leaf, issuer));

        assertThatThrownBy(() -> SuppliedCertificate.read(List.of(file), file, () -> "", NOW))
                .hasMessageContaining("ECDSA key of 521 bits");
    }

    @Test
    void refusesWhatBrowsersRefuse() {
        Credentials other = authority.issue(new Holder("desk", List.of(), List.of()), Purpose.SERVER, NOW, YEAR);
        X509Certificate good = issue(Purpose.SERVER, NOW, "desk.example");
        X509Certificate namesake =
                Authority.create("Corp CA", NOW, YEAR).credentials().certificate();

        assertRefused("does not match", other.certificate(), issuer);
        assertRefused("issuer 'CN=Corp CA' is missing", good);
        assertRefused("issuer 'CN=Corp CA' is missing", good, namesake);
        assertRefused("expired at", issue(Purpose.SERVER, NOW.minus(YEAR), "desk.example"), issuer);
        assertRefused("not valid before", issue(Purpose.SERVER, NOW.plus(YEAR), "desk.example"), issuer);
        assertRefused("not for TLS servers", issue(Purpose.CLIENT, NOW, "desk.example"), issuer);
        assertRefused("no subject alternative name", issue(Purpose.SERVER, NOW), issuer);
    }

    @Test
    void matchesNamesAsBrowsersDo() {
        ServerCertificate certificate =
                new ServerCertificate(List.of(issuer), keys.getPrivate(), List.of("*.corp.example", "::1"));

        assertThat(List.of("Desk.corp.example", "0:0:0:0:0:0:0:1")).allMatch(certificate::covers);
        assertThat(List.of("corp.example", "a.desk.corp.example", "desk")).noneMatch(certificate::covers);
    }
}
