package io.usher.node.pki;

import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CRLHolder;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.X509TrustedCertificateBlock;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/** Reads certificates and keys in formats that the JDK does not read. */
final class ForeignPem {

    private static final int STORE_VERSION = 3;

    /** Contents of a file without text. */
    enum Kind {
        CERTIFICATES,
        KEY,
        STORE
    }

    private ForeignPem() {}

    /** Adds the contents of a text to those of its file. */
    static void read(String text, PemContents contents) throws IOException, GeneralSecurityException {
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            for (Object part = parser.readObject(); part != null; part = parser.readObject()) {
                add(part, contents);
            }
        }
    }

    private static void add(Object part, PemContents contents) throws IOException, GeneralSecurityException {
        if (part instanceof X509CertificateHolder certificate) {
            contents.addCertificates(certificate.getEncoded());
        } else if (part instanceof X509TrustedCertificateBlock trusted) {
            contents.addCertificates(trusted.getCertificateHolder().getEncoded());
        } else if (part instanceof ContentInfo several) {
            contents.addCertificates(several.getEncoded());
        } else if (part instanceof X509CRLHolder list) {
            contents.addRevocationList(list.getEncoded());
        } else if (part instanceof PrivateKeyInfo key) {
            contents.addKey(new JcaPEMKeyConverter().getPrivateKey(key));
        } else if (part instanceof PEMKeyPair pair) {
            contents.addKey(new JcaPEMKeyConverter().getPrivateKey(pair.getPrivateKeyInfo()));
        } else if (part instanceof PKCS8EncryptedPrivateKeyInfo || part instanceof PEMEncryptedKeyPair) {
            contents.addEncryptedKey();
        }
        // The parameters of a curve precede its key, which repeats them; they can be skipped.
    }

    /** Keys and stores begin with the version of their format, certificates with the signed part. */
    static Kind kind(byte... encoded) {
        if (!(ASN1Sequence.getInstance(encoded).getObjectAt(0) instanceof ASN1Integer version)) {
            return Kind.CERTIFICATES;
        }
        return version.hasValue(STORE_VERSION) ? Kind.STORE : Kind.KEY;
    }
}
