package io.usher.node.tls;

import com.google.common.net.InetAddresses;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A certificate for browsers, with its chain and its key. The key is never printed.
 *
 * @param chain the server's own certificate first
 * @param names its DNS names in lower case, and its IP addresses
 */
public record ServerCertificate(List<X509Certificate> chain, PrivateKey key, List<String> names) {

    /** Chains have a few KiB; a bundle of all public CAs has 250. */
    public static final int MAX_FILE_BYTES = 1 << 20;

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final int PARTS = 3;

    public ServerCertificate {
        chain = List.copyOf(chain);
        names = List.copyOf(names);
    }

    public static ServerCertificate of(List<X509Certificate> chain, PrivateKey key) throws CertificateParsingException {
        List<String> names = new ArrayList<>();
        Collection<List<?>> listed = chain.get(0).getSubjectAlternativeNames();
        for (List<?> name : listed == null ? List.<List<?>>of() : listed) {
            if (name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS)) {
                names.add(normal(String.valueOf(name.get(1))));
            }
        }
        return new ServerCertificate(chain, key, names);
    }

    /** Parses the bytes of a file that has both key and chain. */
    public static ServerCertificate of(Path file, byte[] pem) throws GeneralSecurityException {
        TlsIdentity identity = TlsIdentity.of(file, pem, file, pem);
        return of(identity.chain(), identity.key());
    }

    /** Reads one of the {@link PortalFiles}; empty if it is missing or damaged, which {@link PortalKeys} logs. */
    public static Optional<ServerCertificate> find(Path file) {
        // Root reads it too, in a directory that the gateway can write.
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.of(of(file, in.readNBytes(MAX_FILE_BYTES)));
        } catch (IOException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    /** Returns key and chain as the text of one file. */
    public String pem() throws IOException {
        return PemFiles.text(key) + PemFiles.text(chain.toArray(X509Certificate[]::new));
    }

    /** Whether browsers accept it for a host name or an IP address. */
    public boolean covers(String host) {
        String name = normal(host);
        int dot = InetAddresses.isInetAddress(name) ? -1 : name.indexOf('.');
        return names.contains(name) || (dot > 0 && names.contains("*" + name.substring(dot)));
    }

    public Instant expiry() {
        return chain.get(0).getNotAfter().toInstant();
    }

    /** Returns when two thirds of its lifetime are over. */
    public Instant renewalTime() {
        Duration whole = Duration.between(chain.get(0).getNotBefore().toInstant(), expiry());
        return expiry().minusSeconds(whole.toSeconds() / PARTS);
    }

    private static String normal(String host) {
        return InetAddresses.isInetAddress(host)
                ? InetAddresses.toAddrString(InetAddresses.forString(host))
                : host.toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return "certificate for " + String.join(", ", names);
    }
}
