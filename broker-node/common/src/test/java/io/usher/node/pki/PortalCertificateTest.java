package io.usher.node.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificate that a gateway makes for browsers. */
class PortalCertificateTest {
    private static final List<String> NAMES = List.of("desktops.example.net", "10.0.0.7", "fd00::7");

    private final Instant now = Instant.now();
    private TlsDirectory directory;

    @BeforeEach
    void make(@TempDir Path folder) throws IOException {
        directory = new TlsDirectory(folder);
        assertThat(new PortalCertificate(directory, NAMES).renewIfDue(now)).isTrue();
    }

    private static X509Certificate read(Path file) throws IOException {
        return PemFiles.readCertificates(file).get(0);
    }

    /** The JDK ignores the constraints of a trust anchor, so the authority is in the path, too. */
    private static void validate(X509Certificate server, X509Certificate authority) throws GeneralSecurityException {
        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
        trust.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(server, authority)), trust);
    }

    @Test
    void servesItsNamesButIsNothingThatTheSiteTrusts() throws Exception {
        SiteAuthority.found(directory, "bremen", "m1", List.of("10.0.0.7"), now);
        X509Certificate portal = read(directory.portalCertificate());

        ReloadedTls.requireUsable(directory.portalCertificate(), directory.portalKey());
        validate(portal, read(directory.portalAuthority()));
        assertThat(portal.getSubjectAlternativeNames()).hasSameSizeAs(NAMES);
        assertThatThrownBy(() -> validate(portal, read(directory.authority())))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void hasAnAuthorityThatVouchesForNoOtherSite() throws Exception {
        for (List<String> names : List.of(NAMES, List.of("10.0.0.7"), List.of("desktops.example.net"))) {
            new PortalCertificate(directory, names).renewIfDue(now);
            Credentials authority = PemFiles.read(directory.path(), "portal-ca");
            for (String other : List.of("mail.example.net", "10.0.0.8", "fd00::8")) {
                Credentials issued = Authority.of(authority)
                        .issue(
                                new Holder("an other", List.of(), List.of(other)),
                                Purpose.SERVER,
                                now,
                                Duration.ofDays(1));
                assertThatThrownBy(
                                () -> validate(issued.certificate(), authority.certificate()), "%s of %s", other, names)
                        .hasMessageContaining("name constraints");
            }
        }
    }

    @Test
    void leavesOutAShortNameThatCouldBeATopLevelDomain() throws Exception {
        for (List<String> names : List.of(List.of("dev", "10.0.0.7"), List.of("dev"))) {
            PortalCertificate certificate = new PortalCertificate(directory, names);
            certificate.renewIfDue(now);
            Credentials authority = PemFiles.read(directory.path(), "portal-ca");
            Holder shop = new Holder("shop", List.of(), List.of("shop.example.dev"));
            Credentials issued = Authority.of(authority).issue(shop, Purpose.SERVER, now, Duration.ofDays(1));

            assertThatThrownBy(() -> validate(issued.certificate(), authority.certificate()))
                    .hasMessageContaining("name constraints");
            validate(read(directory.portalCertificate()), authority.certificate());
            assertThat(certificate.permitsSingleLabels()).isFalse();
            assertThat(certificate.renewIfDue(now)).isFalse();
        }
    }

    @Test
    void keepsTheAuthorityOfAnEarlierReleaseUntilItIsDeleted() throws Exception {
        List<String> names = List.of("10.0.0.7", "dev");
        KeyPair keys = OwnKeys.in(directory.portalAuthorityKey());
        X509Certificate earlier = Authority.create(
                        "earlier", keys, now, Duration.ofDays(3_650), List.of(PortalCertificate.constraints(names)))
                .credentials()
                .certificate();
        PemFiles.replace(directory.portalAuthority(), PemFiles.text(earlier));
        PortalCertificate certificate = new PortalCertificate(directory, names);

        certificate.renewIfDue(now);
        assertThat(read(directory.portalAuthority())).isEqualTo(earlier);
        assertThat(read(directory.portalCertificate()).getSubjectAlternativeNames())
                .hasSize(2);
        assertThat(certificate.permitsSingleLabels()).isTrue();

        Files.delete(directory.portalAuthority());
        Files.delete(directory.portalAuthorityKey());
        assertThat(certificate.renewIfDue(now)).isTrue();
        assertThat(certificate.permitsSingleLabels()).isFalse();
    }

    @Test
    void isRenewedInItsLastMonthWithTheSameNamesAndAuthority() throws Exception {
        PortalCertificate certificate = new PortalCertificate(directory, NAMES);
        X509Certificate first = read(directory.portalCertificate());
        String authority = Files.readString(directory.portalAuthority());

        assertThat(certificate.renewIfDue(now.plus(Duration.ofDays(360)))).isFalse();
        assertThat(certificate.renewIfDue(now.plus(Duration.ofDays(370)))).isTrue();

        X509Certificate second = read(directory.portalCertificate());
        assertThat(second.getNotAfter()).isAfter(first.getNotAfter());
        assertThat(second.getSubjectAlternativeNames()).containsExactlyElementsOf(first.getSubjectAlternativeNames());
        assertThat(directory.portalAuthority()).hasContent(authority);
    }

    @Test
    void followsNewNamesAndTheAuthorityOfAnotherGateway(@TempDir Path folder) throws Exception {
        TlsDirectory second = new TlsDirectory(folder);
        new PortalCertificate(second, List.of("old.example.net")).renewIfDue(now);
        assertThat(new PortalCertificate(second, NAMES).renewIfDue(now)).isTrue();
        validate(read(second.portalCertificate()), read(second.portalAuthority()));

        Files.write(second.portalAuthority(), Files.readAllBytes(directory.portalAuthority()));
        Files.write(second.portalAuthorityKey(), Files.readAllBytes(directory.portalAuthorityKey()));
        assertThat(new PortalCertificate(second, NAMES).renewIfDue(now)).isTrue();
        validate(read(second.portalCertificate()), read(directory.portalAuthority()));
    }
}
