package io.usher.node.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The self-signed certificate that answers a TLS-ALPN-01 challenge (RFC 8737). That of acme4j needs an RSA key, which a
 * busy gateway may not make before the CA gives up.
 */
public final class ChallengeCertificate {
    private static final ASN1ObjectIdentifier ACME_IDENTIFIER = new ASN1ObjectIdentifier("1.3.6.1.5.5.7.1.31");

    private ChallengeCertificate() {}

    /** Makes one for a DNS name and the SHA-256 of a key authorization, with a new key. */
    public static Credentials of(String name, byte[] digest, Instant now) throws IOException {
        KeyPair keys = Authority.newKeys();
        GeneralNames names = new GeneralNames(new GeneralName(GeneralName.dNSName, name));
        X500Name self = new X500Name("CN=acme.invalid");
        Duration day = Duration.ofDays(1);
        try {
            X509CertificateHolder signed = new JcaX509v3CertificateBuilder(
                            self,
                            BigInteger.valueOf(now.toEpochMilli()),
                            Date.from(now.minus(day)),
                            Date.from(now.plus(day)),
                            self,
                            keys.getPublic())
                    .addExtension(Extension.subjectAlternativeName, false, names)
                    .addExtension(ACME_IDENTIFIER, true, new DEROctetString(digest))
                    .build(new JcaContentSignerBuilder(Authority.SIGNATURE).build(keys.getPrivate()));
            return new Credentials(new JcaX509CertificateConverter().getCertificate(signed), keys.getPrivate());
        } catch (OperatorCreationException | CertificateException e) {
            throw new IOException("cannot sign the challenge of " + name, e);
        }
    }
}
