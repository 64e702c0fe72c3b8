package io.usher.testing;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * The certificate of a server, from an authority of its own.
 *
 * @param folder a new one, for the files of this server
 * @param context presents the certificate
 */
public record TestCertificate(Path folder, SSLContext context) {

    public static TestCertificate of(String host, Path parent) throws IOException, GeneralSecurityException {
        return of(host, parent, Authority.newKeys());
    }

    /** For servers with GnuTLS, which cannot read the JDK's encoding of elliptic curve keys. */
    public static TestCertificate withRsa(String host, Path parent) throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        return of(host, parent, generator.generateKeyPair());
    }

    private static TestCertificate of(String host, Path parent, KeyPair keys)
            throws IOException, GeneralSecurityException {
        Path folder = Files.createTempDirectory(parent, "server");
        Duration day = Duration.ofDays(1);
        Authority authority = Authority.create("Authority of " + host, Instant.now(), day);
        PemFiles.writeCertificate(
                folder.resolve("ca.crt"), authority.credentials().certificate());
        Holder server = new Holder("server", List.of(), List.of(host));
        PemFiles.writeKey(folder.resolve("server.key"), keys.getPrivate());
        PemFiles.writeCertificate(
                folder.resolve("server.crt"),
                authority.certify(keys.getPublic(), server, Purpose.SERVER, Instant.now(), day));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {ReloadedTls.key(folder.resolve("server.crt"), folder.resolve("server.key"))},
                null,
                null);
        return new TestCertificate(folder, context);
    }

    /** The lines that give it to a portal. */
    public String yaml() {
        return "certificate: " + folder.resolve("server.crt") + "\nkey: " + folder.resolve("server.key") + "\n";
    }

    /** The certificate of its CA. */
    public Path authority() {
        return folder.resolve("ca.crt");
    }
}
