package io.usher.node.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** CA certificates, in a file of this machine or from the site's configuration. */
public sealed interface TrustSource {

    /** Loads the certificates. */
    TrustManager load() throws IOException;

    /** Returns a client's context that trusts these CAs, or without any those of the JDK. */
    static SSLContext context(Optional<TrustSource> source) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    null, source.isPresent() ? new TrustManager[] {source.get().load()} : null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    /** A file that is reloaded when it changes. */
    record InFile(Path file) implements TrustSource {
        @Override
        public TrustManager load() throws IOException {
            return ReloadedTls.trust(file);
        }
    }

    /** The value of a setting. */
    record Inline(String key, String pem) implements TrustSource {
        @Override
        public TrustManager load() throws IOException {
            try {
                ReloadedTrust trust = new ReloadedTrust();
                ReloadedTls.take(trust, Path.of(key), pem.getBytes(StandardCharsets.UTF_8));
                return trust;
            } catch (GeneralSecurityException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }
}
