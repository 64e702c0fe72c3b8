package io.usher.node.api.enrollment;

import io.usher.core.command.CreatePool;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.FieldChecks;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.Names;
import io.usher.node.pki.Holder;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.SiteAuthority.Issued;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Issues the first certificates of newcomers. A wrong token is refused before anything enters the log. Thread-safe. */
final class Enrollments {

    private static final List<Role> OF_HOSTS = List.of(Role.AGENT);
    private static final List<Role> OF_GATEWAYS = List.of(Role.GATEWAY, Role.PORTAL);

    private final OwnSite site;
    private final Clock clock;
    private final WrongTokens wrong = new WrongTokens();

    Enrollments(OwnSite site, Clock clock) {
        this.site = site;
        this.clock = clock;
    }

    /** What has to be known of the site to judge a newcomer. */
    private record Known(Optional<JoinToken> token, RoleTable roles) {}

    CompletionStage<EnrollResponse> enroll(Call call, EnrollRequest request, SiteAuthority authority) {
        String address = ClientAddress.current();
        wrong.requireFew(address);
        Newcomer newcomer = Newcomer.of(request);
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> new Known(view.security().joinToken(newcomer.token()), view.roles()))
                .thenCompose(found -> {
                    Optional<JoinToken> token =
                            found.value().token().filter(known -> known.isSecret(newcomer.secretSha256()));
                    if (token.isEmpty()) {
                        wrong.add(address);
                        throw ApiException.of(Refusal.of(RefusalReason.JOIN_TOKEN_WRONG, "token", newcomer.token()));
                    }
                    Holder holder = newcomer.holder(token.get().settings());
                    Optional<PoolId> pool = newcomer.pool(token.get());
                    requireNobodyElse(
                            holder,
                            token.get().settings().purpose(),
                            found.value().roles());
                    Call named = call.inNameOf(origin(token.get(), address));
                    return named.submit(
                                    new RedeemJoinToken(
                                            newcomer.token(), newcomer.secretSha256(), holder.commonName(), pool),
                                    request.getRequestId())
                            .thenCompose(joined -> withPool(named, pool)
                                    .thenCompose(done -> named.read(
                                                    Freshness.STALE,
                                                    view -> response(view, newcomer, holder, authority))
                                            .thenApply(response -> response.value()
                                                    .setHeader(call.header(joined))
                                                    .setPool(pool.map(Names::of).orElse(""))
                                                    .build())));
                });
    }

    private Origin origin(JoinToken token, String address) {
        return new Origin("join-token:" + token.id(), List.of(), address, site.broker());
    }

    /**
     * Roles may be granted to a common name alone, so a machine must not take the name of a person or of a machine of
     * another kind.
     */
    private void requireNobodyElse(Holder holder, JoinPurpose purpose, RoleTable roles) {
        if (purpose != JoinPurpose.HOST && purpose != JoinPurpose.GATEWAY) {
            return;
        }
        String name = "cn:" + holder.commonName();
        Set<Role> others = EnumSet.noneOf(Role.class);
        others.addAll(roles.rolesOf(List.of(name)));
        if (site.administrators().stream().anyMatch(pattern -> pattern.matches(name))) {
            others.add(Role.ADMIN);
        }
        others.removeAll(purpose == JoinPurpose.HOST ? OF_HOSTS : OF_GATEWAYS);
        FieldChecks checks = new FieldChecks();
        if (!others.isEmpty()) {
            checks.violate("id", "must be another name: " + name + " has a role of its own in this site");
        }
        checks.result(() -> holder);
    }

    /** On the first day there is no pool yet: it comes into being with its first host. */
    private static CompletionStage<Optional<Committed>> withPool(Call call, Optional<PoolId> pool) {
        if (pool.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        PoolId id = pool.get();
        return call.read(Freshness.STALE, view -> view.pool(id).isPresent())
                .thenCompose(found -> found.value()
                        ? CompletableFuture.completedFuture(Optional.<Committed>empty())
                        : call.submit(new CreatePool(id, "", PoolSettings.DEFAULTS), Call.requestId(""))
                                .thenApply(Enrollments::acceptedOrExisting));
    }

    /** Another host may have been faster. */
    private static Optional<Committed> acceptedOrExisting(Committed created) {
        boolean exists = created.reply() instanceof Refusal refusal && refusal.reason() == RefusalReason.POOL_EXISTS;
        return Optional.of(exists ? created : Call.accepted(created));
    }

    private EnrollResponse.Builder response(
            BrokerView view, Newcomer newcomer, Holder holder, SiteAuthority authority) {
        try {
            boolean isBroker = newcomer.peerKey().isPresent();
            Issued issued = authority.certify(
                    newcomer.key(), holder, isBroker ? Purpose.SERVER : Purpose.CLIENT, clock.instant());
            EnrollResponse.Builder response = EnrollResponse.newBuilder()
                    .setCertificate(issued.certificate())
                    .setAuthority(issued.authority())
                    .setSite(site.id().value())
                    .addAllApiAddresses(apiAddresses(view));
            if (isBroker) {
                Issued peer = authority.certify(newcomer.peerKey().get(), holder, Purpose.PEER, clock.instant());
                response.setPeerCertificate(peer.certificate()).setPeerAuthority(peer.authority());
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException("the files of the authority cannot be read", e);
        }
    }

    /** Returns where the site is reached, this broker first: it answers for certain. */
    List<String> apiAddresses(BrokerView view) {
        return Stream.concat(
                        Stream.of(site.apiAddress()),
                        view.brokers().stream()
                                .filter(broker -> broker.isMember()
                                        && broker.settings().enabled()
                                        && !broker.id().equals(site.broker()))
                                .map(broker -> broker.apiAddress()))
                .toList();
    }
}
