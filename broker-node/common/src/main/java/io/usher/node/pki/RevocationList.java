package io.usher.node.pki;

import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CRLHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The certificates that a CA has revoked: a PEM file beside its own certificate. For one process at a time. */
public final class RevocationList {

    private final Credentials authority;
    private final Path file;

    private RevocationList(Credentials authority, Path file) {
        this.authority = authority;
        this.file = file;
    }

    /**
     * The list NAME.crl of the CA in NAME.crt and NAME.key. The file exists once a certificate was revoked.
     *
     * @throws IOException when the CA cannot be read
     */
    public static RevocationList of(Path directory, String name) throws IOException {
        return new RevocationList(PemFiles.read(directory, name), directory.resolve(name + ".crl"));
    }

    /** Returns the path of the file. */
    public Path file() {
        return file;
    }

    /** Whether this CA issued a certificate, and so can revoke it. It cannot revoke its own. */
    public boolean covers(X509Certificate certificate) {
        if (certificate.equals(authority.certificate())) {
            return false;
        }
        try {
            certificate.verify(authority.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // Signed with another key, perhaps of another algorithm.
            return false;
        }
    }

    /**
     * Revokes certificates permanently, in addition to those revoked before.
     *
     * @throws IOException when the list cannot be read or written; then it is unchanged
     */
    public void add(List<X509Certificate> certificates, Instant now) throws IOException {
        try {
            JcaX509v2CRLBuilder next = new JcaX509v2CRLBuilder(authority.certificate(), Date.from(now));
            // The format requires a date of the next update, but the list changes only when another certificate is
            // revoked.
            next.setNextUpdate(authority.certificate().getNotAfter());
            next.addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(now.toEpochMilli())));
            next.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(authority.certificate()));
            List<X509Certificate> added = certificates;
            if (Files.exists(file)) {
                X509CRL present = read();
                next.addCRL(new JcaX509CRLHolder(present));
                added = certificates.stream()
                        .filter(certificate -> !present.isRevoked(certificate))
                        .toList();
            }
            added.forEach(certificate ->
                    next.addCRLEntry(certificate.getSerialNumber(), Date.from(now), CRLReason.unspecified));
            replace(next.build(new JcaContentSignerBuilder(Authority.SIGNATURE).build(authority.key()))
                    .getEncoded());
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("cannot extend " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Appends the list, if it exists, to a file with the certificate of its CA, the format that brokers read.
     *
     * @throws IOException when one of the two cannot be read or written
     */
    public void appendTo(Path authorities) throws IOException {
        if (Files.exists(file)) {
            Files.write(authorities, Files.readAllBytes(file), StandardOpenOption.APPEND);
        }
    }

    private X509CRL read() throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
        }
    }

    private void replace(byte[] list) throws IOException {
        AtomicFile.replace(file, next -> {
            Files.writeString(next, PemFiles.pem("X509 CRL", list), StandardCharsets.US_ASCII);
            AtomicFile.keepAccess(file, next);
        });
    }
}
