package io.usher.node.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.tls.ServerCertificate;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPrivateKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x509.Extension;
import org.junit.jupiter.api.Test;

class SharedCertificateTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> NAMES = List.of("10.0.0.100", "desk.example.net");

    @Test
    void everyBrokerOfEveryReleaseIssuesTheSameBytes() throws Exception {
        assertThat(HexFormat.of()
                        .formatHex(SiteAuthority.fingerprint(
                                issue(1, CREATED, CREATED).chain().get(0))))
                .isEqualTo("af348a073ede7841a3c1d4d55f1560606c36afdc2117b5ddb755bf88cf5e8265");
    }

    @Test
    void isValidAtAnyTimeAndKeepsItsCaForTenYears() throws Exception {
        X509Certificate authority = issue(1, CREATED, CREATED).chain().get(1);
        for (int day : List.of(-1, 363, 364, 366, 3_648)) {
            Instant now = CREATED.plus(Duration.ofDays(day));
            ServerCertificate issued = issue(1, CREATED, now);

            assertThat(issued.chain().get(1)).isEqualTo(authority);
            assertThat(issued.names()).isEqualTo(NAMES);
            issued.chain().get(0).verify(authority.getPublicKey());
            issued.chain().get(0).checkValidity(Date.from(now));
        }
    }

    @Test
    void anotherSiteKeyOrCreationTimeGivesAnotherCa() throws Exception {
        assertThat(List.of(
                        issue(1, CREATED, CREATED),
                        issue(2, CREATED, CREATED),
                        issue(1, CREATED.plusMillis(1), CREATED)))
                .extracting(issued -> issued.chain().get(1).getPublicKey())
                .doesNotHaveDuplicates();
    }

    @Test
    void gatewaysGetNoKeyOfACaAndTheCaIsLimitedToTheNames() throws Exception {
        ServerCertificate issued = issue(1, CREATED, CREATED);
        X509Certificate authority = issued.chain().get(1);

        assertThat(issued.chain().get(0).getBasicConstraints()).isNegative();
        assertThat(OwnKeys.publicHalf(issued.key())).isNotEqualTo(authority.getPublicKey());
        assertThat(authority.getExtensionValue(Extension.nameConstraints.getId()))
                .isEqualTo(PortalCertificate.constraints(NAMES).getExtnValue().getEncoded());
    }

    private static ServerCertificate issue(int siteKey, Instant created, Instant now) throws Exception {
        var curve = ((ECPrivateKey) Authority.newKeys().getPrivate()).getParams();
        PrivateKey key =
                KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(BigInteger.valueOf(siteKey), curve));
        String pem = SharedCertificate.at(now, List.of("Desk.example.net", "dev", "", "10.0.0.100"), created)
                .issue(key);
        return ServerCertificate.of(Path.of("shared.pem"), pem.getBytes(StandardCharsets.US_ASCII));
    }
}
