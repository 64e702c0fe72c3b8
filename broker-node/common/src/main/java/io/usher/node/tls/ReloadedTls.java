package io.usher.node.tls;

import io.grpc.util.AdvancedTlsX509KeyManager;
import io.usher.node.pki.PemContents;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.security.auth.x500.X500Principal;

/**
 * TLS certificates and keys from PEM files that are reloaded when they change. A replaced file applies to every
 * connection made from about a second later on. Open connections continue, unless they are checked with
 * {@link ReloadedTrust#isRevoked}. If the new files cannot be used, or a key does not match its certificate, the
 * problem is logged and the previous ones stay in use.
 */
public final class ReloadedTls {

    private ReloadedTls() {}

    /**
     * A certificate with its key.
     *
     * @param certificate with those above it, PEM
     * @param key PEM, not encrypted
     * @throws IOException when they cannot be used now
     */
    public static X509ExtendedKeyManager key(Path certificate, Path key) throws IOException {
        return key(certificate, key, () -> {});
    }

    /**
     * The same for a client that replaces its connections by the {@link ConnectionWatch#generation} of its trusted CAs.
     *
     * @throws IOException when they cannot be used now
     */
    public static X509ExtendedKeyManager key(Path certificate, Path key, ReloadedTrust trust) throws IOException {
        return key(certificate, key, trust::noteChangeOfAuthority);
    }

    private static X509ExtendedKeyManager key(Path certificate, Path key, Runnable onOtherIssuer) throws IOException {
        AdvancedTlsX509KeyManager manager = new AdvancedTlsX509KeyManager();
        AtomicReference<X500Principal> lastIssuer = new AtomicReference<>();
        WatchedFiles.follow(manager, List.of(certificate, key), (user, contents) -> {
            TlsIdentity identity = TlsIdentity.of(certificate, contents.get(0), key, contents.get(1));
            user.updateIdentityCredentials(identity.chain().toArray(X509Certificate[]::new), identity.key());
            X500Principal issuer = identity.chain().get(0).getIssuerX500Principal();
            if (!issuer.equals(lastIssuer.getAndSet(issuer))) {
                onOtherIssuer.run();
            }
        });
        return manager;
    }

    /** Reloads the changed files of this process at once, for a caller that has to know that they are in use. */
    public static void reloadAll() {
        WatchedFiles.lookAtAll();
    }

    /**
     * Checks that a certificate and its key can be used.
     *
     * @throws GeneralSecurityException when they cannot; says why, and what to do
     */
    public static void requireUsable(Path certificate, Path key) throws IOException, GeneralSecurityException {
        TlsIdentity.read(certificate, key);
    }

    /**
     * Trusted CAs. The names of servers are compared with their certificates.
     *
     * @param authorities PEM; may include lists of the certificates that they revoked
     * @throws IOException when they cannot be used now
     */
    public static ReloadedTrust trust(Path authorities) throws IOException {
        try {
            ReloadedTrust trust = new ReloadedTrust();
            WatchedFiles.follow(
                    trust, List.of(authorities), (user, contents) -> take(user, authorities, contents.get(0)));
            return trust;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot check certificates: " + e.getMessage(), e);
        }
    }

    /**
     * Whether the two files share a CA, so that a certificate can be trusted by both.
     *
     * @throws IOException when they cannot be used now
     */
    public static boolean haveOneInCommon(Path authorities, Path others) throws IOException {
        try {
            return !Collections.disjoint(
                    PemContents.read(authorities).certificates(),
                    PemContents.read(others).certificates());
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot compare " + authorities + " and " + others + ": " + e.getMessage(), e);
        }
    }

    static void take(ReloadedTrust trust, Path file, byte[] pem) throws IOException, GeneralSecurityException {
        PemContents contents = PemContents.of(file, pem);
        X509Certificate[] authorities = contents.certificates().toArray(X509Certificate[]::new);
        trust.take(authorities, Revocations.of(file, contents.revocationLists(), authorities));
    }
}
