package io.usher.node.gateway.directory;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.ReloadedTls;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of a server's name with a trust store of the JDK, which itself checks no names. */
class ServerNameTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ldaps", "ldap"})
    void ignoresTheCommonNameBesideAlternativeNames(String scheme) throws Exception {
        connect(scheme, new Holder("other.example", List.of(), List.of("localhost")));

        assertThatThrownBy(() -> connect(scheme, new Holder("localhost", List.of(), List.of("other.example"))))
                .hasStackTraceContaining("no trusted certificate for localhost");
    }

    private void connect(String scheme, Holder holder) throws Exception {
        SSLContext tls = context(holder);
        InetAddress address = InetAddress.getByName("localhost");
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example");
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPSConfig("ldaps", address, 0, tls.getServerSocketFactory(), null),
                InMemoryListenerConfig.createLDAPConfig("ldap", address, 0, tls.getSocketFactory()));
        try (InMemoryDirectoryServer server = new InMemoryDirectoryServer(config)) {
            server.startListening();
            URI uri = URI.create(scheme + "://localhost:" + server.getListenPort(scheme));
            try (ServerConnection connection =
                    new ServerConnection(uri, tls.getSocketFactory(), Duration.ofMinutes(1))) {
                connection.connect();
            }
        }
    }

    private SSLContext context(Holder holder) throws Exception {
        Authority authority = Authority.create("test", Instant.now(), DAY);
        Path files = Files.createTempDirectory(folder, "server");
        PemFiles.write(files, "server", authority.issue(holder, Purpose.SERVER, Instant.now(), DAY));
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("ca", authority.credentials().certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        KeyManager key = ReloadedTls.key(files.resolve("server.crt"), files.resolve("server.key"));
        context.init(new KeyManager[] {key}, trust.getTrustManagers(), null);
        return context;
    }
}
