package io.usher.node.gateway.portal;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;

/** A certificate for 127.0.0.1 in portal.crt and portal.key, with its CA in ca.crt. */
final class LoopbackTls {
    /** Shows the certificate, and trusts it. */
    final SSLContext context = SSLContext.getInstance("TLS");

    final X509KeyManager key;
    final byte[] fingerprint;

    LoopbackTls(Path folder) throws IOException, GeneralSecurityException {
        Authority authority = Authority.create("test", Instant.now(), Duration.ofDays(1));
        Credentials server = authority.issue(
                new Holder("portal", List.of(), List.of("127.0.0.1")),
                Purpose.SERVER,
                Instant.now(),
                Duration.ofDays(1));
        PemFiles.write(folder, "portal", server);
        PemFiles.writeCertificate(
                folder.resolve("ca.crt"), authority.credentials().certificate());
        key = ReloadedTls.key(folder.resolve("portal.crt"), folder.resolve("portal.key"));
        context.init(new KeyManager[] {key}, new TrustManager[] {ReloadedTls.trust(folder.resolve("ca.crt"))}, null);
        fingerprint =
                MessageDigest.getInstance("SHA-256").digest(server.certificate().getEncoded());
    }
}
