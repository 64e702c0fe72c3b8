package io.usher.node.tls;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemContents;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.RevocationList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which lists of revoked certificates count. */
class RevocationsTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path directory = Path.of("");

    private Authority authority(String file, Instant begin) throws IOException {
        Authority authority = Authority.create("usher ca", begin, DAY);
        PemFiles.write(directory, file, authority.credentials());
        return authority;
    }

    private static X509Certificate issue(Authority authority, String name) {
        return authority
                .issue(new Holder(name, List.of(), List.of()), Purpose.CLIENT, Instant.now(), DAY)
                .certificate();
    }

    private byte[] list(String authority, X509Certificate... revoked) throws IOException {
        RevocationList list = RevocationList.of(directory, authority);
        list.add(List.of(revoked), Instant.now());
        return Files.readAllBytes(list.file());
    }

    private Revocations read(byte[] pem, Authority... trusted) throws GeneralSecurityException {
        X509Certificate[] certificates = List.of(trusted).stream()
                .map(authority -> authority.credentials().certificate())
                .toArray(X509Certificate[]::new);
        return Revocations.of(directory, PemContents.of(directory, pem).revocationLists(), certificates);
    }

    @Test
    void aListThatWasExtendedHoldsWhoWasRevokedBefore() throws Exception {
        Authority ours = authority("ca", Instant.now());
        X509Certificate alice = issue(ours, "alice");
        X509Certificate bob = issue(ours, "bob");
        var _ = list("ca", alice);

        Revocations revocations = read(list("ca", bob, alice), ours);

        assertThatThrownBy(() -> revocations.check(alice))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("CN=alice")
                .hasMessageEndingWith("was revoked");
        assertThatThrownBy(() -> revocations.check(issue(ours, "carol"), bob)).isInstanceOf(CertificateException.class);
        assertThatCode(() -> revocations.check(issue(ours, "alice")))
                .as("her new certificate")
                .doesNotThrowAnyException();
    }

    @Test
    void aListOfAnotherAuthorityOfTheSameNameChangesNothing() throws Exception {
        Authority ours = authority("ca", Instant.now());
        Authority others = authority("other-ca", Instant.now());
        X509Certificate alice = issue(ours, "alice");
        byte[] list = list("other-ca", alice);

        assertThatCode(() -> read(list, ours).check(alice)).doesNotThrowAnyException();
        assertThatThrownBy(() -> read(list, ours, others).check(alice)).isInstanceOf(CertificateException.class);
    }

    @Test
    void aListThatShouldHaveBeenFollowedByANewerOneGoesOnCounting() throws Exception {
        Authority old = authority("ca", Instant.now().minus(DAY.multipliedBy(3)));
        X509Certificate alice = issue(old, "alice");

        assertThatThrownBy(() -> read(list("ca", alice), old).check(alice)).isInstanceOf(CertificateException.class);
    }

    @Test
    void aListCountsHoweverTheFileEndedToWhichItWasAppended() throws Exception {
        Authority ours = authority("ca", Instant.now());
        X509Certificate alice = issue(ours, "alice");
        String list = new String(list("ca", alice), StandardCharsets.US_ASCII);
        String certificate = Files.readString(directory.resolve("ca.crt"));

        assertThatThrownBy(() -> read(pem(certificate.strip() + list), ours).check(alice))
                .isInstanceOf(CertificateException.class);
        byte[] wide = ("\uFEFF" + certificate).getBytes(StandardCharsets.UTF_16LE);
        byte[] appended = pem(list + "\n".repeat(list.length() % 2));
        byte[] mixed = Arrays.copyOf(wide, wide.length + appended.length);
        System.arraycopy(appended, 0, mixed, wide.length, appended.length);
        assertThatThrownBy(() -> read(mixed, ours)).hasMessageContaining("different encodings");
    }

    @Test
    void aListThatIsDamagedOrHasNoEndIsRefused() {
        byte[] damaged = pem("-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n");
        byte[] half = pem("-----BEGIN X509 CRL-----\nAAAA\n");

        assertThatThrownBy(() -> read(damaged)).isInstanceOf(GeneralSecurityException.class);
        assertThatThrownBy(() -> read(half)).isInstanceOf(GeneralSecurityException.class);
    }

    private static byte[] pem(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
