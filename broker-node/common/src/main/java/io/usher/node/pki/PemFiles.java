package io.usher.node.pki;

import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads and writes certificates and keys as PEM files. Only the owner can read a key file, from the moment of its
 * creation. Files are replaced durably: a CA rotation goes on once a machine has its files, so a power failure must not
 * bring the old ones back.
 */
public final class PemFiles {

    private static final int LINE = 64;
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";

    private PemFiles() {}

    /**
     * Creates a directory that only its owner may enter, if it does not exist; missing parents get the default
     * permissions.
     *
     * @throws IOException when it cannot be created
     */
    public static void makeDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory.toAbsolutePath().getParent());
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /**
     * Writes NAME.crt and NAME.key.
     *
     * @throws FileAlreadyExistsException when one of them exists: nothing is ever overwritten
     * @throws IOException when they cannot be written
     */
    public static void write(Path directory, String name, Credentials credentials) throws IOException {
        writeKey(directory.resolve(name + ".key"), credentials.key());
        writeCertificate(directory.resolve(name + ".crt"), credentials.certificate());
    }

    /**
     * Writes a certificate.
     *
     * @throws FileAlreadyExistsException when the file exists
     * @throws IOException when it cannot be written
     */
    public static void writeCertificate(Path file, X509Certificate certificate) throws IOException {
        try {
            create(file, "rw-r--r--", pem(CERTIFICATE, certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate cannot be encoded", e);
        }
    }

    /**
     * Reads NAME.crt and NAME.key.
     *
     * @throws IOException when they cannot be read or have other contents
     */
    public static Credentials read(Path directory, String name) throws IOException {
        Path certificate = directory.resolve(name + ".crt");
        Path key = directory.resolve(name + ".key");
        try {
            return new Credentials(certificate(certificate), key(key));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // The message of the cause could quote the contents of the files.
            throw new IOException(certificate + " and " + key + " are not a certificate and its key in PEM");
        }
    }

    /**
     * Reads certificates without their keys.
     *
     * @param from a file, or a directory with files whose names end in .crt
     * @throws IOException when one cannot be read or is no certificate
     */
    public static List<X509Certificate> readCertificates(Path from) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Path file : Files.isDirectory(from) ? certificatesIn(from) : List.of(from)) {
            try {
                certificates.add(certificate(file));
            } catch (GeneralSecurityException e) {
                throw new IOException(file + " is not a PEM certificate", e);
            }
        }
        return certificates;
    }

    private static List<Path> certificatesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".crt"))
                    .sorted()
                    .toList();
        }
    }

    private static X509Certificate certificate(Path file) throws IOException, GeneralSecurityException {
        return PemContents.read(file).certificates().get(0);
    }

    private static PrivateKey key(Path file) throws IOException, GeneralSecurityException {
        String body = Files.readString(file, StandardCharsets.US_ASCII)
                .replace("-----BEGIN " + KEY + "-----", "")
                .replace("-----END " + KEY + "-----", "");
        byte[] encoded = Base64.getMimeDecoder().decode(body);
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    /** Returns certificates as one text in PEM. */
    public static String text(X509Certificate... certificates) throws IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(pem(CERTIFICATE, certificate.getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new IOException("the certificate cannot be encoded", e);
            }
        }
        return text.toString();
    }

    /**
     * Replaces a file without secrets as a whole, or creates it: no reader sees a part of the new text. It keeps its
     * owner, group and mode.
     *
     * @throws IOException when it cannot be written; then the file is as before
     */
    public static void replace(Path file, String text) throws IOException {
        AtomicFile.replaceDurably(file, next -> {
            create(next, "rw-r--r--", text);
            // Whatever the umask is.
            Files.getFileAttributeView(next, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
            AtomicFile.keepAccess(file, next);
        });
    }

    /**
     * The same for a file with a secret. A new one can be read only by the owner of its directory, so that root can
     * write it for a service.
     */
    public static void replaceSecret(Path file, String text) throws IOException {
        AtomicFile.replaceDurably(file, next -> {
            create(next, "rw-------", text);
            UserPrincipal owner = Files.getOwner(next.toAbsolutePath().resolveSibling("."));
            PosixFileAttributeView view =
                    Files.getFileAttributeView(next, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            if (view.getOwner().getName().equals("root")) {
                view.setOwner(owner);
            }
            AtomicFile.keepAccess(file, next);
        });
    }

    /** Returns a private key as text in PEM. */
    public static String text(PrivateKey key) {
        return pem(KEY, key.getEncoded());
    }

    /**
     * Writes a private key to a new file that only its owner can read.
     *
     * @throws FileAlreadyExistsException when the file exists
     * @throws IOException when it cannot be written
     */
    public static void writeKey(Path file, PrivateKey key) throws IOException {
        create(file, "rw-------", text(key));
    }

    /** Opens the file once and follows no link, because root also writes to the directories of services. */
    private static void create(Path file, String permissions, String text) throws IOException {
        try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))))) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    static String pem(String kind, byte[] content) {
        String body = Base64.getMimeEncoder(LINE, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n";
    }
}
