package io.usher.node.web;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Certificates of one authority, and clients over HTTP that show them. */
public final class CertificateHolders {

    private final Path directory;
    private final Authority authority;
    private final Map<String, Credentials> issued = new HashMap<>();

    /**
     * A new authority.
     *
     * @param directory where files with the names of the holders come to lie, and ca.crt
     */
    public CertificateHolders(Path directory) throws IOException {
        this.directory = directory;
        this.authority = Authority.create("site", Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, "ca", authority.credentials());
    }

    public void issue(String name, Purpose purpose) throws IOException {
        Holder holder = new Holder(name, List.of(), List.of("localhost"));
        Credentials credentials = authority.issue(holder, purpose, Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, name, credentials);
        issued.put(name, credentials);
    }

    /**
     * A client that trusts the authority.
     *
     * @param holder whose certificate it shows; empty for none
     */
    public HttpClient client(Optional<String> holder) throws Exception {
        KeyStore own = empty();
        if (holder.isPresent()) {
            Credentials shown = Objects.requireNonNull(issued.get(holder.get()));
            own.setKeyEntry("own", shown.key(), new char[0], new Certificate[] {shown.certificate()});
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);
        KeyStore known = empty();
        known.setCertificateEntry("ca", authority.credentials().certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(known);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(context).build();
    }

    private static KeyStore empty() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    public Path path(String name) {
        return directory.resolve(name);
    }
}
