package io.usher.node.pki;

import com.google.common.base.CharMatcher;
import io.usher.node.files.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

/**
 * The certificates, revocation lists and keys of a file, in the formats that CAs, openssl and Windows save. For a
 * format that is not supported, the error gives the command that converts it. Messages contain nothing of a key.
 */
public final class PemContents {

    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END) [A-Z0-9 ]+-----");
    private static final CharMatcher MARGIN = CharMatcher.whitespace().or(CharMatcher.is('>'));
    private static final int STORE_VERSION = 3;

    private final Path file;
    private final List<X509Certificate> certificates = new ArrayList<>();
    private final List<X509CRL> revocationLists = new ArrayList<>();
    private final List<PrivateKey> keys = new ArrayList<>();
    private boolean isEncrypted;

    private PemContents(Path file) {
        this.file = file;
    }

    /**
     * Reads a file.
     *
     * @throws IOException when it cannot be read
     * @throws GeneralSecurityException when it is damaged, or in a form that is not read
     */
    public static PemContents read(Path file) throws IOException, GeneralSecurityException {
        return of(file, Files.readAllBytes(file));
    }

    /**
     * Parses the bytes of a file.
     *
     * @param file its name, for messages
     * @throws GeneralSecurityException when it is damaged, or in a form that is not read
     */
    public static PemContents of(Path file, byte... bytes) throws GeneralSecurityException {
        PemContents contents = new PemContents(file);
        try {
            if (bytes.length > 1 && (bytes[0] == '0' || isJavaKeystore(bytes))) {
                contents.addBinary(bytes);
            } else {
                requireOneEncoding(new String(bytes, StandardCharsets.ISO_8859_1));
                contents.addText(SavedText.decode(bytes));
            }
        } catch (IOException | RuntimeException e) {
            throw new GeneralSecurityException(file + " cannot be read: " + e.getMessage(), e);
        }
        return contents;
    }

    /**
     * The certificates in the order of the file.
     *
     * @throws GeneralSecurityException when there are none
     */
    public List<X509Certificate> certificates() throws GeneralSecurityException {
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate in " + file
                    + (hasKey() ? ", but a private key" : "; expected PEM, which begins with -----BEGIN CERTIFICATE"));
        }
        return List.copyOf(certificates);
    }

    public List<X509CRL> revocationLists() {
        return List.copyOf(revocationLists);
    }

    /** Whether there is a private key, encrypted or not. */
    public boolean hasKey() {
        return isEncrypted || !keys.isEmpty();
    }

    public boolean hasCertificates() {
        return !certificates.isEmpty();
    }

    /**
     * The private key.
     *
     * @throws GeneralSecurityException when the file has no usable key
     */
    public PrivateKey key() throws GeneralSecurityException {
        if (!keys.isEmpty()) {
            return keys.get(0);
        }
        throw new GeneralSecurityException(
                isEncrypted
                        ? "the private key in " + file
                                + " is encrypted, and a service cannot ask for the password; write it"
                                + " without one: openssl pkey -in " + file + " -out NEW.key"
                        : "there is no private key in " + file
                                + (hasCertificates()
                                        ? ", but a certificate"
                                        : "; expected PEM, which begins with -----BEGIN PRIVATE KEY"));
    }

    /** A revocation list that was appended to a file in UTF-16 would be ignored without a warning. */
    private static void requireOneEncoding(String bytes) throws IOException {
        if (bytes.contains(BEGIN) && bytes.indexOf('\0') >= 0) {
            throw new IOException(
                    "its parts are in different encodings; save it as UTF-8 and append again what is missing");
        }
    }

    private void addText(String text) throws IOException, GeneralSecurityException {
        if (text.contains("BEGIN OPENSSH PRIVATE KEY")) {
            throw new GeneralSecurityException(
                    file + " holds an SSH key; convert a copy of it to PEM: ssh-keygen -p -m PKCS8 -f COPY");
        }
        // Text copied out of a mail or a configuration has indented or quoted lines, or has lost its line breaks. If
        // the last line had none, the appended text begins within it.
        String lines = BOUNDARY.matcher(text)
                .replaceAll("\n$0\n")
                .lines()
                .map(MARGIN::trimFrom)
                .collect(Collectors.joining("\n"));
        try (PEMParser parser = new PEMParser(new StringReader(lines))) {
            for (Object part = parser.readObject(); part != null; part = parser.readObject()) {
                add(part);
            }
        }
    }

    private void add(Object part) throws IOException, GeneralSecurityException {
        if (part instanceof X509CertificateHolder certificate) {
            addCertificates(certificate.getEncoded());
        } else if (part instanceof X509TrustedCertificateBlock trusted) {
            addCertificates(trusted.getCertificateHolder().getEncoded());
        } else if (part instanceof ContentInfo several) {
            addCertificates(several.getEncoded());
        } else if (part instanceof X509CRLHolder list) {
            revocationLists.add((X509CRL) factory().generateCRL(new ByteArrayInputStream(list.getEncoded())));
        } else if (part instanceof PrivateKeyInfo key) {
            keys.add(new JcaPEMKeyConverter().getPrivateKey(key));
        } else if (part instanceof PEMKeyPair pair) {
            add(pair.getPrivateKeyInfo());
        } else if (part instanceof PKCS8EncryptedPrivateKeyInfo || part instanceof PEMEncryptedKeyPair) {
            isEncrypted = true;
        }
        // The parameters of a curve precede its key, which repeats them; they can be skipped.
    }

    private void addCertificates(byte... encoded) throws CertificateException {
        factory()
                .generateCertificates(new ByteArrayInputStream(encoded))
                .forEach(certificate -> certificates.add((X509Certificate) certificate));
    }

    private void addBinary(byte... bytes) throws GeneralSecurityException {
        if (isJavaKeystore(bytes)) {
            throw new GeneralSecurityException(
                    file + " is a Java keystore; convert it to a PKCS #12 store first: keytool"
                            + " -importkeystore -srckeystore " + file + " -destkeystore NEW.p12 -deststoretype pkcs12");
        }
        // Keys and stores begin with the version of their format, certificates with the signed part.
        if (!(ASN1Sequence.getInstance(bytes).getObjectAt(0) instanceof ASN1Integer version)) {
            addCertificates(bytes);
        } else if (version.hasValue(STORE_VERSION)) {
            throw new GeneralSecurityException(file + " is a PKCS #12 store (.p12, .pfx); take the certificates and"
                    + " the key out of it: openssl pkcs12 -in " + file
                    + " -nokeys -out NEW.crt; openssl pkcs12 -in "
                    + file + " -nocerts -nodes -out NEW.key; add -legacy if openssl reports RC2 as unsupported");
        } else {
            throw new GeneralSecurityException(file + " is binary (DER) instead of PEM; convert it: openssl pkey"
                    + " -inform der -in " + file + " -out NEW.key");
        }
    }

    private static boolean isJavaKeystore(byte... bytes) {
        return bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xed;
    }

    private static CertificateFactory factory() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }
}
