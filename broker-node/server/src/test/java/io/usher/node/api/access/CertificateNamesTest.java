package io.usher.node.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.api.caller.Identity;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

/** What certificates of other authorities say, which write names in their own ways. */
class CertificateNamesTest {

    @Test
    void findsANameBesideASerialNumber() throws Exception {
        Identity identity = CertificateNames.of(certificate("DC=corp,CN=Users,CN=Alice+SERIALNUMBER=42"));

        assertThat(identity.user()).isEqualTo("Alice");
        assertThat(identity.names()).containsExactly("cn:Alice");
    }

    @Test
    void aHostIsTheSameInCapitals() throws Exception {
        Identity identity = CertificateNames.of(certificate("O=Corp,CN=SRV01.corp.example"));

        assertThat(identity.hosts()).containsExactly("srv01.corp.example");
        assertThat(identity.names()).as("as roles are granted to it").contains("cn:SRV01.corp.example");
    }

    @Test
    void keepsEveryNameOfACertificateWithMany() throws Exception {
        String units =
                IntStream.range(0, 100).mapToObj(n -> "OU=unit" + n + ",").collect(Collectors.joining());

        assertThat(CertificateNames.of(certificate(units + "CN=Alice")).names()).hasSize(101);
    }

    private static X509Certificate certificate(String subject) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        X500Name name = new X500Name(subject);
        Date now = Date.from(Instant.now());
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(name, BigInteger.ONE, now, now, name, keys.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }
}
