package io.usher.node.broker;

import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.Calls;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.oidc.OidcTokens;
import io.usher.node.replication.raft.Replication;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ReloadedTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the authorization of calls with the site's roles, its token issuer and its revoked certificates. */
record AuthorizationWiring(ServerSettings settings, Replication replication, BrokerThreads threads, CloseStack open) {

    private static final Logger LOG = LoggerFactory.getLogger(AuthorizationWiring.class);

    /** Also begins the rotation, which has to know when this broker has caught up. */
    Authorization begin(Calls calls, RotationWiring rotation) throws IOException {
        settings.administrators()
                .forEach(identity -> RoleMapping.warning(identity)
                        .ifPresent(warning -> LOG.warn("security.administrators: {}", warning)));
        Optional<OidcTokens> tokens = settings.oidc().isPresent()
                ? Optional.of(open.add(OidcTokens.start(
                        settings.oidc().get(), Clock.systemUTC(), SiteConfigWiring.proxy(replication))))
                : Optional.empty();
        CatchUpCheck catchUp = new CatchUpCheck(replication);
        threads.repeat(CatchUpCheck.TICK, catchUp::tick);
        rotation.begin(catchUp::isDone);
        Optional<Path> authorities = settings.server().tls().flatMap(ApiServerSettings.Tls::clientAuthorities);
        Optional<ReloadedTrust> trust =
                authorities.isPresent() ? Optional.of(ReloadedTls.trust(authorities.get())) : Optional.empty();
        Predicate<SSLSession> showsRevoked = session ->
                rotation.refuses(session) || (trust.isPresent() && trust.get().isRevoked(session));
        return new Authorization(
                        replication::roles,
                        settings.administrators(),
                        tokens,
                        () -> catchUp.isDone() && rotation.isCurrent(),
                        showsRevoked)
                .withSignIns(
                        calls, certificate -> trust.isPresent() && trust.get().isRevoked(certificate));
    }
}
