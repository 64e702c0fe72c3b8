package io.usher.node.wire;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.usher.core.model.broker.SiteId;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.tls.CertificateExpiry;
import io.usher.node.tls.ConnectionWatch;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ReloadedTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** How an agent or a gateway and a broker authenticate each other, and which site is meant. */
public sealed interface BrokerSecurity {

    /** No authentication, for brokers on loopback. */
    record None() implements BrokerSecurity {}

    /**
     * Mutual TLS.
     *
     * @param authorities certificates of the CAs that vouch for brokers, PEM
     * @param certificate the caller's certificate chain, PEM
     * @param key its private key, PEM, not encrypted
     */
    record MutualTls(Path authorities, Path certificate, Path key) implements BrokerSecurity {}

    /**
     * The same, for one site of those that the brokers serve.
     *
     * @param security the authentication
     * @param site id of the site
     */
    record OfSite(BrokerSecurity security, SiteId site) implements BrokerSecurity {}

    /**
     * Returns the security that a configuration defines.
     *
     * @param site id of the site that is meant; empty for the only one that the brokers serve
     */
    static BrokerSecurity of(Optional<ClientTls> tls, Optional<String> site) {
        BrokerSecurity known = tls.<BrokerSecurity>map(files -> new MutualTls(
                        files.authorities(),
                        files.files().certificate(),
                        files.files().key()))
                .orElseGet(None::new);
        return site.<BrokerSecurity>map(id -> new OfSite(known, new SiteId(id))).orElse(known);
    }

    /**
     * Returns connections with this security.
     *
     * @param program name of the calling program, as brokers see it
     * @throws IOException if a file cannot be read
     */
    default BrokerConnections connections(String program) throws IOException {
        List<ClientInterceptor> marks = new ArrayList<>(List.of(new OneSidedTls(isTls(this))));
        if (this instanceof OfSite known) {
            marks.add(SiteHeader.naming(known.site().value()));
        }
        Optional<MutualTls> tls = tls(this);
        if (tls.isEmpty()) {
            return BrokerConnections.with(
                    program, InsecureChannelCredentials.create(), ConnectionWatch.NONE, marks, this::mayReach);
        }
        CertificateExpiry.warnings(List.of(tls.get().certificate(), tls.get().authorities()), Instant.now())
                .forEach(
                        warning -> LoggerFactory.getLogger(BrokerSecurity.class).warn("{}", warning));
        ReloadedTrust trust = ReloadedTls.trust(tls.get().authorities());
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(trust)
                .keyManager(ReloadedTls.key(tls.get().certificate(), tls.get().key(), trust))
                .build();
        return BrokerConnections.with(program, credentials, trust, marks, this::mayReach);
    }

    /**
     * Whether a broker that another one announced may be contacted: without TLS only on loopback, as in a
     * configuration. With TLS every broker has to show a certificate for its address.
     *
     * @param broker address, unchecked
     */
    default boolean mayReach(String broker) {
        try {
            Address address = Address.parse(broker);
            return address.port() > 0 && (isTls(this) || address.isLoopback());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isTls(BrokerSecurity security) {
        return tls(security).isPresent();
    }

    private static Optional<MutualTls> tls(BrokerSecurity security) {
        if (security instanceof OfSite known) {
            return tls(known.security());
        }
        return security instanceof MutualTls files ? Optional.of(files) : Optional.empty();
    }
}
