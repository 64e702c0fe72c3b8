package io.usher.node.tls;

import com.google.common.net.InetAddresses;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a portal's certificate by the name that the client asks for: the installed one, else the site's, else the one
 * from ACME, else the one of the site's shared address, else the gateway's own. So addresses that worked before there
 * was a trusted certificate keep working. Files may appear, change and disappear at any time. Thread-safe.
 */
public final class PortalKeys extends X509ExtendedKeyManager {

    private static final String SHARED = "shared";

    private final X509ExtendedKeyManager own;
    private final Supplier<Optional<ServerCertificate>> shared;
    private final boolean isAtSharedAddress;
    private final List<String> preferred;

    /** By the names of their files, which serve as aliases. */
    private final Map<String, ServerCertificate> trusted = new ConcurrentHashMap<>();

    private PortalKeys(
            X509ExtendedKeyManager own,
            List<Path> files,
            Supplier<Optional<ServerCertificate>> shared,
            boolean isAtSharedAddress) {
        this.shared = shared;
        this.isAtSharedAddress = isAtSharedAddress;
        this.own = own;
        this.preferred = files.stream().map(Path::toString).toList();
    }

    /**
     * Starts to follow the files, and uses the given keys for names that none of them covers.
     *
     * @param isAtSharedAddress whether clients that send no name have connected to the site's shared IP address
     */
    public static PortalKeys of(
            PortalFiles files,
            X509ExtendedKeyManager own,
            Supplier<Optional<ServerCertificate>> shared,
            boolean isAtSharedAddress) {
        List<Path> preferred = List.of(files.installed(), files.ofSite(), files.acme());
        PortalKeys keys = new PortalKeys(own, preferred, shared, isAtSharedAddress);
        for (Path file : preferred) {
            WatchedFiles.followOptional(keys, file, (user, contents) -> {
                if (contents.get(0).length == 0) {
                    user.trusted.remove(file.toString());
                } else {
                    ServerCertificate found = ServerCertificate.of(file, contents.get(0));
                    user.trusted.put(file.toString(), file.equals(files.ofSite()) ? withoutAddresses(found) : found);
                }
            });
        }
        return keys;
    }

    /** One IP address in the site's certificate would replace every gateway's own certificate at its address. */
    private static ServerCertificate withoutAddresses(ServerCertificate certificate) {
        List<String> names = certificate.names().stream()
                .filter(name -> !InetAddresses.isInetAddress(name))
                .toList();
        return new ServerCertificate(certificate.chain(), certificate.key(), names);
    }

    /** Whether clients that ask for this host get an installed or ACME certificate. */
    public boolean isTrusted(String host) {
        return first(certificate -> certificate.covers(host)).isPresent();
    }

    private Optional<String> first(Predicate<ServerCertificate> fits) {
        Instant now = Instant.now();
        return preferred.stream()
                .filter(alias -> Optional.ofNullable(trusted.get(alias))
                        .filter(certificate -> certificate.expiry().isAfter(now))
                        .filter(fits)
                        .isPresent())
                .findFirst();
    }

    /** The JDK skips a key of another type than it asked for, and asks again with the next type. */
    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        Optional<String> asked = ((ExtendedSSLSession) engine.getHandshakeSession())
                .getRequestedServerNames().stream()
                        .filter(SNIHostName.class::isInstance)
                        .map(name -> ((SNIHostName) name).getAsciiName())
                        .findFirst();
        // Clients that connect to an IP address send no name.
        Optional<ServerCertificate> fitting = shared.get()
                .filter(certificate -> asked.map(certificate::covers).orElse(isAtSharedAddress));
        return first(certificate -> asked.isPresent()
                        ? certificate.covers(asked.get())
                        : certificate.names().stream()
                                .filter(InetAddresses::isInetAddress)
                                .anyMatch(address ->
                                        fitting.isEmpty() || fitting.get().covers(address)))
                .or(() -> fitting.map(certificate -> SHARED))
                .orElseGet(() -> own.chooseEngineServerAlias(keyType, issuers, engine));
    }

    private @Nullable ServerCertificate find(String alias) {
        return alias.equals(SHARED) ? shared.get().orElse(null) : trusted.get(alias);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        ServerCertificate chosen = find(alias);
        return chosen == null ? own.getCertificateChain(alias) : chosen.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        ServerCertificate chosen = find(alias);
        return chosen == null ? own.getPrivateKey(alias) : chosen.key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return own.getServerAliases(keyType, issuers);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
        return own.chooseServerAlias(keyType, issuers, socket);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }
}
