package io.usher.node.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPrivateKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;

/**
 * The certificate that all portals present at the site's shared address. A browser remembers an accepted warning for
 * one certificate only, so it must be the same on every gateway, byte for byte.
 *
 * <p>Its key and that of its CA are derived from the key of the site's CA (HKDF), and signatures are deterministic (RFC
 * 6979). So every broker computes the same result, also after a restore, and there is no further secret to replicate.
 * Only browsers trust this CA, and its name constraints permit these names alone.
 *
 * @param created when the address was set; another time gives another CA
 * @param year how many years have passed since
 */
public record SharedCertificate(List<String> names, Instant created, long year) {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final int YEARS_OF_AUTHORITY = 10;
    /** Added to both ends of a validity, for wrong clocks and gateways that cannot reach a broker. */
    private static final Duration OVERLAP = Duration.ofDays(15);
    /** More than a key has, so that reducing them leaves no bias (FIPS 186-5, A.2.1). */
    private static final int KEY_MATERIAL_BYTES = 48;

    private static final int SERIAL_BYTES = 15;

    public SharedCertificate {
        names = names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> !PortalCertificate.isSingleLabel(name))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the one that is current at a time. */
    public static SharedCertificate at(Instant now, List<String> names, Instant created) {
        // A broker whose clock is a little behind the primary's must not be in the year before.
        Duration age = Duration.between(created, now).plusDays(1);
        return new SharedCertificate(names, created, Math.floorDiv(age.toSeconds(), YEAR.toSeconds()));
    }

    /** Returns key, certificate and CA certificate in PEM. */
    public String issue(PrivateKey siteKey) throws IOException, GeneralSecurityException {
        if (!(siteKey instanceof ECPrivateKey secret)) {
            throw new GeneralSecurityException("the key of the site's CA is not an EC key");
        }
        Credentials authority = authority(secret);
        PrivateKey key = deriveKey(secret, "key " + year);
        PublicKey half = OwnKeys.publicHalf(key);
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                authority.certificate(),
                derive(secret, "serial " + year, SERIAL_BYTES),
                date(year, OVERLAP.negated()),
                date(year + 1, OVERLAP),
                new X500Name("CN=Usher portal"),
                half);
        Authority.of(authority).extend(builder, new Holder("Usher portal", List.of(), names), Purpose.SERVER, half);
        return PemFiles.text(key) + PemFiles.text(sign(builder, authority.key()), authority.certificate());
    }

    private Credentials authority(ECPrivateKey secret) throws IOException, GeneralSecurityException {
        long first = year - Math.floorMod(year, YEARS_OF_AUTHORITY);
        PrivateKey key = deriveKey(secret, "CA key " + first);
        PublicKey half = OwnKeys.publicHalf(key);
        BigInteger serial = derive(secret, "CA serial " + first, SERIAL_BYTES);
        X500Name name = new X500Name("CN=Usher shared portal CA " + serial.toString(16));
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                name, serial, date(first, OVERLAP.negated()), date(first + YEARS_OF_AUTHORITY, OVERLAP), name, half);
        Authority.markAsAuthority(builder, half);
        builder.addExtension(PortalCertificate.constraints(names));
        builder.addExtension(Extension.extendedKeyUsage, false, Purpose.SERVER.usage());
        return new Credentials(sign(builder, key), key);
    }

    private Date date(long years, Duration offset) {
        return Date.from(created.plus(YEAR.multipliedBy(years)).plus(offset));
    }

    private PrivateKey deriveKey(ECPrivateKey secret, String label) throws GeneralSecurityException {
        BigInteger range = secret.getParams().getOrder().subtract(BigInteger.ONE);
        BigInteger value = derive(secret, label, KEY_MATERIAL_BYTES).mod(range).add(BigInteger.ONE);
        return KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(value, secret.getParams()));
    }

    /** Any change here replaces the CA that the browsers of every site trust. */
    private BigInteger derive(ECPrivateKey secret, String label, int bytes) {
        String context =
                "usher shared certificate/" + created.toEpochMilli() + "/" + String.join(",", names) + "/" + label;
        HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
        generator.init(new HKDFParameters(secret.getS().toByteArray(), null, context.getBytes(UTF_8)));
        byte[] derived = new byte[bytes];
        generator.generateBytes(derived, 0, bytes);
        return new BigInteger(1, derived);
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws IOException, GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(
                            new DeterministicSigner().build(PrivateKeyFactory.createKey(key.getEncoded()))));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static final class DeterministicSigner extends BcContentSignerBuilder {
        DeterministicSigner() {
            super(
                    new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
                    new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256));
        }

        @Override
        protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
            return new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
        }
    }
}
