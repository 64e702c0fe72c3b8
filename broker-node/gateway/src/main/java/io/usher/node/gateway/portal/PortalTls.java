package io.usher.node.gateway.portal;

import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.pki.PemFiles;
import io.usher.node.rdp.ClientAddresses;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.PortalKeys;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ServerCertificate;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;

/** The certificates of a portal. Thread-safe. */
public final class PortalTls {
    private final X509ExtendedKeyManager configured;
    private final Optional<PortalKeys> atOwnAddress;
    private final Optional<PortalKeys> atSharedAddress;
    private volatile Optional<ServerCertificate> shared = Optional.empty();
    private final Optional<PortalFiles> files;
    private String sharedPem = "";

    PortalTls(PortalConfig.Tls tls) throws IOException {
        X509ExtendedKeyManager own = ReloadedTls.key(tls.certificate(), tls.key());
        configured = own;
        files = tls.trustedFiles();
        atOwnAddress = files.map(found -> PortalKeys.of(found, own, () -> shared, false));
        atSharedAddress = files.map(found -> PortalKeys.of(found, own, () -> shared, true));
    }

    /** Turns TLS on for a server. */
    void secure(HttpServerOptions options, boolean isSharedAddress) {
        Optional<PortalKeys> byName = isSharedAddress ? atSharedAddress : atOwnAddress;
        options.setSsl(true).setKeyCertOptions(KeyCertOptions.wrap(byName.isPresent() ? byName.get() : configured));
    }

    /** Whether a host name has a certificate that Usher did not issue. */
    boolean isTrusted(String host) {
        return atOwnAddress.map(keys -> keys.isTrusted(host)).orElse(true);
    }

    boolean isShared(InetAddress destination) {
        return shared.filter(certificate -> certificate.covers(ClientAddresses.text(destination)))
                .isPresent();
    }

    /** Presents the certificate of the shared address, and saves its CA for administrators. The key stays in memory. */
    public synchronized void setShared(String pem) throws IOException, GeneralSecurityException {
        if (files.isPresent() && !pem.equals(sharedPem)) {
            Path file = files.get().sharedAuthority();
            ServerCertificate certificate = ServerCertificate.of(file, pem.getBytes(StandardCharsets.US_ASCII));
            shared = Optional.of(certificate);
            PemFiles.replace(file, PemFiles.text(certificate.chain().get(1)));
            sharedPem = pem;
        }
    }

    /** Stops presenting it. */
    public synchronized void removeShared() throws IOException {
        shared = Optional.empty();
        sharedPem = "";
        if (files.isPresent()) {
            Files.deleteIfExists(files.get().sharedAuthority());
        }
    }
}
