package io.usher.node.pki;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Attribute;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Time;

/**
 * The log time at which a certificate was permitted, as the PKCS #9 attribute signingTime among its subject directory
 * attributes. Its validity period cannot carry that time, since TLS compares it with clocks.
 */
final class SigningTime {

    private SigningTime() {}

    static Extension extension(Instant time) throws IOException {
        Attribute attribute =
                new Attribute(PKCSObjectIdentifiers.pkcs_9_at_signingTime, new DERSet(new Time(Date.from(time))));
        return Extension.create(Extension.subjectDirectoryAttributes, false, new DERSequence(attribute));
    }

    /** Returns the time in whole seconds; empty if the certificate has none. */
    static Optional<Instant> of(X509Certificate certificate) {
        byte[] value = certificate.getExtensionValue(Extension.subjectDirectoryAttributes.getId());
        if (value == null) {
            return Optional.empty();
        }
        for (ASN1Encodable entry :
                ASN1Sequence.getInstance(ASN1OctetString.getInstance(value).getOctets())) {
            Attribute attribute = Attribute.getInstance(entry);
            if (attribute.getAttrType().equals(PKCSObjectIdentifiers.pkcs_9_at_signingTime)) {
                return Optional.of(Time.getInstance(attribute.getAttributeValues()[0])
                        .getDate()
                        .toInstant());
            }
        }
        return Optional.empty();
    }
}
