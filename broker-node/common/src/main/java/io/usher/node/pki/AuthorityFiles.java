package io.usher.node.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Copies the site's CA between the directories of its brokers, which alone have its keys. */
public final class AuthorityFiles {

    private AuthorityFiles() {}

    /**
     * Reads the CA for another broker.
     *
     * @return empty while this broker does not have all keys
     * @throws IOException when a file cannot be read
     */
    public static Optional<AuthorityCopy> read(TlsDirectory directory) throws IOException {
        if (!areThere(directory)) {
            return Optional.empty();
        }
        return Optional.of(new AuthorityCopy(
                text(directory.authority()),
                text(directory.authorityKey()),
                text(directory.brokersAuthority()),
                text(directory.brokersAuthorityKey())));
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.US_ASCII);
    }

    /** Whether the directory has the keys of the CA. */
    public static boolean areThere(TlsDirectory directory) {
        return Files.exists(directory.authorityKey()) && Files.exists(directory.brokersAuthorityKey());
    }

    /**
     * Writes the keys that came from another broker.
     *
     * @throws IOException when they are not those of the CA that this broker trusts, or cannot be written
     */
    public static void save(TlsDirectory directory, AuthorityCopy copy) throws IOException {
        PrivateKey forClients = key(directory.authority(), copy.certificate(), copy.key());
        PrivateKey forBrokers = key(directory.brokersAuthority(), copy.brokersCertificate(), copy.brokersKey());
        PemFiles.replaceSecret(directory.brokersAuthorityKey(), PemFiles.text(forBrokers));
        PemFiles.replaceSecret(directory.authorityKey(), PemFiles.text(forClients));
    }

    private static PrivateKey key(Path trusted, String certificate, String key) throws IOException {
        try {
            X509Certificate own = PemContents.read(trusted).certificates().get(0);
            X509Certificate sent = PemContents.of(trusted, certificate.getBytes(StandardCharsets.US_ASCII))
                    .certificates()
                    .get(0);
            PrivateKey secret = PemContents.of(trusted, key.getBytes(StandardCharsets.US_ASCII))
                    .key();
            if (!own.equals(sent) || !OwnKeys.publicHalf(secret).equals(own.getPublicKey())) {
                throw new IOException("the other broker has a different CA from the one in " + trusted);
            }
            return secret;
        } catch (GeneralSecurityException e) {
            // The message of the cause could quote the key.
            throw new IOException("the other broker sent no CA that matches " + trusted);
        }
    }
}
