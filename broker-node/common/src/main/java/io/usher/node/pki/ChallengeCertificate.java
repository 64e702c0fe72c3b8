package io.usher.node.pki;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/**
 * The self-signed certificate that answers a TLS-ALPN-01 challenge (RFC 8737). That of acme4j needs an RSA key, which a
 * busy gateway may not make before the CA gives up.
 */
public final class ChallengeCertificate {
    private static final ASN1ObjectIdentifier ACME_IDENTIFIER = new ASN1ObjectIdentifier("1.3.6.1.5.5.7.1.31");

    private ChallengeCertificate() {}

    /** Makes one for a DNS name and the SHA-256 of a key authorization, with a new key. */
    public static Credentials of(String name, byte[] digest, Instant now) throws IOException {
        GeneralNames names = new GeneralNames(new GeneralName(GeneralName.dNSName, name));
        return SelfSigned.with(
                "acme.invalid",
                now,
                Duration.ofDays(1),
                Extension.create(Extension.subjectAlternativeName, false, names),
                Extension.create(ACME_IDENTIFIER, true, new DEROctetString(digest)));
    }
}
