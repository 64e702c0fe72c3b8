package io.usher.node.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Makes certificates that no CA vouches for, each with a new key. */
public final class SelfSigned {

    private SelfSigned() {}

    /** Returns one that is valid since a day ago, for the sake of other clocks. */
    public static Credentials of(String name, Instant now, Duration validity) throws IOException {
        return with(name, now, validity);
    }

    static Credentials with(String name, Instant now, Duration validity, Extension... extensions) throws IOException {
        KeyPair keys = Authority.newKeys();
        X500Name self = new X500NameBuilder().addRDN(BCStyle.CN, name).build();
        X509v3CertificateBuilder certificate = new JcaX509v3CertificateBuilder(
                self,
                BigInteger.valueOf(now.toEpochMilli()),
                Date.from(now.minus(Duration.ofDays(1))),
                Date.from(now.plus(validity)),
                self,
                keys.getPublic());
        for (Extension extension : extensions) {
            certificate.addExtension(extension);
        }
        try {
            X509CertificateHolder signed =
                    certificate.build(new JcaContentSignerBuilder(Authority.SIGNATURE).build(keys.getPrivate()));
            return new Credentials(new JcaX509CertificateConverter().getCertificate(signed), keys.getPrivate());
        } catch (OperatorCreationException | CertificateException e) {
            throw new IOException("cannot sign the certificate of " + name, e);
        }
    }
}
