package io.usher.node.pki;

import io.usher.node.files.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The certificates, revocation lists and keys of a file, in the formats that CAs, openssl and Windows save. For a
 * format that is not supported, the error gives the command that converts it. Messages contain nothing of a key.
 */
public final class PemContents {

    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");
    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern STANDARD_PEM = Pattern.compile(
            "-----BEGIN (?<kind>CERTIFICATE|X509 CRL|PRIVATE KEY)-----(?<content>[^-:]*+)-----END \\k<kind>-----");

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
        // Text copied out of a mail or a configuration has indented lines. If the last line had no line break, the
        // appended text begins within it.
        String lines = text.replace(BEGIN, "\n" + BEGIN)
                .lines()
                .map(String::strip)
                .collect(Collectors.joining("\n", "", "\n"));
        // Loaded only when needed: the library for the other formats takes a quarter of a second to load, for which
        // every command would wait.
        if (STANDARD_PEM.matcher(lines).replaceAll("").contains(BEGIN)) {
            ForeignPem.read(lines, this);
            return;
        }
        Matcher part = STANDARD_PEM.matcher(lines);
        while (part.find()) {
            byte[] encoded = Base64.getMimeDecoder().decode(part.group("content"));
            switch (part.group("kind")) {
                case "CERTIFICATE" -> addCertificates(encoded);
                case "X509 CRL" -> addRevocationList(encoded);
                default -> addKey(encoded);
            }
        }
    }

    /** The encoding names the algorithm, and each key factory accepts only its own. */
    private void addKey(byte... encoded) throws GeneralSecurityException {
        for (String algorithm : ALGORITHMS) {
            try {
                keys.add(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded)));
                return;
            } catch (InvalidKeySpecException e) {
                // Another of the algorithms may match.
            }
        }
        throw new GeneralSecurityException("the private key in " + file + " is damaged, or of none of " + ALGORITHMS);
    }

    void addKey(PrivateKey key) {
        keys.add(key);
    }

    void addEncryptedKey() {
        isEncrypted = true;
    }

    void addRevocationList(byte... encoded) throws GeneralSecurityException {
        revocationLists.add((X509CRL) factory().generateCRL(new ByteArrayInputStream(encoded)));
    }

    void addCertificates(byte... encoded) throws CertificateException {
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
        switch (ForeignPem.kind(bytes)) {
            case CERTIFICATES -> addCertificates(bytes);
            case STORE ->
                throw new GeneralSecurityException(file + " is a PKCS #12 store (.p12, .pfx); take the certificates and"
                        + " the key out of it: openssl pkcs12 -in " + file
                        + " -nokeys -out NEW.crt; openssl pkcs12 -in "
                        + file + " -nocerts -nodes -out NEW.key; add -legacy if openssl reports RC2 as unsupported");
            case KEY ->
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
