package io.usher.node.pki;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Issues certificates: keys on the curve P-256, signed with ECDSA and SHA-256. Keeps no state but its own certificate
 * and key.
 */
public final class Authority {

    static final String SIGNATURE = "SHA256withECDSA";
    static final String CURVE = "secp256r1";
    private static final int SERIAL_BITS = 127;
    /** Certificates are valid from slightly before now, since the clocks of machines differ. */
    private static final Duration BEFORE_NOW = Duration.ofMinutes(5);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Credentials own;

    private Authority(Credentials own) {
        this.own = own;
    }

    /** Creates a CA from its certificate and key. */
    public static Authority of(Credentials own) {
        return new Authority(own);
    }

    /**
     * Creates a CA with a self-signed certificate.
     *
     * @param validity from now on
     */
    public static Authority create(String name, Instant now, Duration validity) {
        return create(name, newKeys(), now, validity, List.of());
    }

    /** @param limits further extensions of its certificate */
    static Authority create(String name, KeyPair keys, Instant now, Duration validity, List<Extension> limits) {
        X500Name self =
                new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
        return create(self, keys, now, validity, limits);
    }

    /** Creates the CA that replaces another one. See {@link Succession}. */
    static Authority succeeding(X509Certificate predecessor, Instant now, Duration validity) {
        X500Name self = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.CN, Succession.commonName(predecessor.getSubjectX500Principal()))
                .addRDN(BCStyle.OU, Succession.UNIT + Long.toHexString(RANDOM.nextLong()))
                .build();
        return create(self, newKeys(), now, validity, List.of());
    }

    private static Authority create(
            X500Name self, KeyPair keys, Instant now, Duration validity, List<Extension> limits) {
        try {
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    self, serial(), date(now.minus(BEFORE_NOW)), date(now.plus(validity)), self, keys.getPublic());
            markAsAuthority(builder, keys.getPublic());
            for (Extension limit : limits) {
                builder.addExtension(limit);
            }
            return new Authority(new Credentials(signed(builder, keys.getPrivate()), keys.getPrivate()));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("every Java platform must have elliptic curves", e);
        }
    }

    static void markAsAuthority(X509v3CertificateBuilder builder, PublicKey key)
            throws IOException, GeneralSecurityException {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        builder.addExtension(
                Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    /** Returns when a CA of this class issued a certificate: in log time if it says so, else by the CA's clock. */
    public static Instant issuedAt(X509Certificate certificate) {
        return SigningTime.of(certificate)
                .orElseGet(() -> certificate.getNotBefore().toInstant().plus(BEFORE_NOW));
    }

    /** Returns the CA's own certificate and key. */
    public Credentials credentials() {
        return own;
    }

    /**
     * Issues a certificate with a new key.
     *
     * @param validity from now on, but no longer than that of the CA
     */
    public Credentials issue(Holder holder, Purpose purpose, Instant now, Duration validity) {
        KeyPair keys = newKeys();
        return new Credentials(certify(keys.getPublic(), holder, purpose, now, validity), keys.getPrivate());
    }

    /**
     * Issues a certificate for a key that its holder made.
     *
     * @param validity from now on, but no longer than that of the CA
     */
    public X509Certificate certify(PublicKey key, Holder holder, Purpose purpose, Instant now, Duration validity) {
        return certify(key, holder, purpose, new Dates(now, now.plus(validity), Optional.empty()));
    }

    /**
     * The times of a certificate.
     *
     * @param now from when it is valid, by the clock
     * @param logTime at which the site permitted it, which revocations refer to; empty if the log was not involved
     */
    public record Dates(Instant now, Instant end, Optional<Instant> logTime) {}

    X509Certificate certify(PublicKey key, Holder holder, Purpose purpose, Dates dates) {
        try {
            Instant end = dates.end();
            Instant last = own.certificate().getNotAfter().toInstant();
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    own.certificate(),
                    serial(),
                    date(dates.now().minus(BEFORE_NOW)),
                    date(end.isAfter(last) ? last : end),
                    subject(holder),
                    key);
            extend(builder, holder, purpose, key);
            if (dates.logTime().isPresent()) {
                builder.addExtension(SigningTime.extension(dates.logTime().get()));
            }
            return signed(builder, own.key());
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("cannot issue a certificate for " + holder.commonName(), e);
        }
    }

    void extend(X509v3CertificateBuilder builder, Holder holder, Purpose purpose, PublicKey key)
            throws IOException, GeneralSecurityException {
        JcaX509ExtensionUtils extensions = new JcaX509ExtensionUtils();
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        builder.addExtension(Extension.extendedKeyUsage, false, purpose.usage());
        builder.addExtension(Extension.subjectKeyIdentifier, false, extensions.createSubjectKeyIdentifier(key));
        builder.addExtension(
                Extension.authorityKeyIdentifier, false, extensions.createAuthorityKeyIdentifier(own.certificate()));
        if (!holder.addresses().isEmpty()) {
            GeneralName[] names =
                    holder.addresses().stream().map(Authority::alternative).toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
    }

    private static GeneralName alternative(String address) {
        int kind = InetAddresses.isInetAddress(address) ? GeneralName.iPAddress : GeneralName.dNSName;
        return new GeneralName(kind, address);
    }

    private static X500Name subject(Holder holder) {
        X500NameBuilder name = new X500NameBuilder(BCStyle.INSTANCE);
        holder.units().forEach(unit -> name.addRDN(BCStyle.OU, unit));
        return name.addRDN(BCStyle.CN, holder.commonName()).build();
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey issuer)
            throws OperatorCreationException, GeneralSecurityException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE).build(issuer)));
    }

    /** Makes a key of the kind that this CA signs with and issues. */
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform must have elliptic curves", e);
        }
    }

    private static BigInteger serial() {
        return new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE);
    }

    private static Date date(Instant instant) {
        return Date.from(instant);
    }
}
