package io.usher.node.api.enrollment;

import io.usher.core.command.CreatePool;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.call.AccountQuotas;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.pki.Holder;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.SiteAuthority.Issued;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollResponse;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Issues the first certificates of enrolling machines and users. A wrong token is refused before its certificate
 * request is parsed, and before anything enters the log. Thread-safe.
 */
final class Enrollments {

    private static final List<Role> OF_HOSTS = List.of(Role.AGENT);
    private static final List<Role> OF_GATEWAYS = List.of(Role.GATEWAY, Role.PORTAL);

    private final OwnSite site;
    private final Clock clock;
    private final AccountQuotas quotas;
    private final JoinAttemptLimit wrong = new JoinAttemptLimit();

    Enrollments(OwnSite site, Clock clock, AccountQuotas quotas) {
        this.quotas = quotas;
        this.site = site;
        this.clock = clock;
    }

    /** The site state needed to decide an enrollment request. */
    private record Known(Optional<JoinToken> token, RoleTable roles, LogTime now) {}

    CompletionStage<EnrollResponse> enroll(Call call, EnrollRequest request, SiteAuthority authority) {
        String address = ClientAddress.current();
        wrong.requireFew(address);
        if (request.getJoinToken().startsWith("hosts/")) {
            return enrollClone(call, request, authority, address);
        }
        PresentedToken presented = PresentedToken.of(request);
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> new Known(view.security().joinToken(presented.id()), view.roles(), view.now()))
                .thenCompose(found -> {
                    JoinToken token = valid(call, found.value(), presented, address);
                    return redeem(call.inNameOf(origin(token, address)), request, found.value(), authority);
                });
    }

    private CompletionStage<EnrollResponse> enrollClone(
            Call call, EnrollRequest request, SiteAuthority authority, String address) {
        HostId id = new FieldChecks().required("join_token", () -> Names.host(request.getJoinToken()));
        String token = PresentedToken.secretSha256(request);
        return call.read(Freshness.LINEARIZABLE, view -> view.host(id)).thenCompose(found -> {
            Optional<HostClone> clone = found.value()
                    .flatMap(Host::cloned)
                    .filter(known -> known.tokens().contains(token));
            if (clone.isEmpty()) {
                wrong.add(address);
                throw ApiException.of(Refusal.of(RefusalReason.JOIN_TOKEN_WRONG, "token", "of host " + id));
            }
            if (clone.get().hasJoined()) {
                call.refundIfUnavailable(quotas.charge(Quota.CERTIFICATES, "join-token:" + id));
            }
            JoinRequest joinRequest = JoinRequest.of(request);
            Holder holder = joinRequest.holderOfClone(id, clone.get().identity().orElseThrow());
            EnrollClone command = new EnrollClone(id, token, JoinRequest.sha256(joinRequest.key()));
            return call.submit(command, request.getRequestId())
                    .thenCompose(joined -> respond(
                            call,
                            joined,
                            found.value().map(Host::pool),
                            certificates(joinRequest, holder, Permit.of(joined.reply(), clock), authority)));
        });
    }

    private CompletionStage<EnrollResponse> respond(
            Call call, Committed joined, Optional<PoolId> pool, EnrollResponse.Builder certificates) {
        return call.read(Freshness.STALE, this::apiAddresses)
                .thenApply(addresses -> certificates
                        .setHeader(call.header(joined))
                        .setSite(site.id().value())
                        .addAllApiAddresses(addresses.value())
                        .setPool(pool.map(Names::of).orElse(""))
                        .build());
    }

    private JoinToken valid(Call call, Known known, PresentedToken presented, String address) {
        Optional<JoinToken> token = known.token().filter(found -> found.isSecret(presented.secretSha256()));
        if (token.isEmpty()) {
            wrong.add(address);
            throw ApiException.of(Refusal.of(RefusalReason.JOIN_TOKEN_WRONG, "token", presented.id()));
        }
        if (token.get().isOver(known.now())) {
            throw ApiException.of(Refusal.of(RefusalReason.JOIN_TOKEN_EXPIRED, "token", presented.id()));
        }
        if (token.get().isUsedUp()) {
            // Only the log can tell the repetition of an interrupted join from another use.
            call.refundIfUnavailable(quotas.charge(Quota.CERTIFICATES, "join-token:" + presented.id()));
        }
        return token.get();
    }

    private CompletionStage<EnrollResponse> redeem(
            Call call, EnrollRequest request, Known known, SiteAuthority authority) {
        JoinToken token = known.token().orElseThrow();
        JoinRequest joinRequest = JoinRequest.of(request);
        Holder holder = joinRequest.holder(token.settings());
        Optional<PoolId> pool = joinRequest.pool(token);
        requireNobodyElse(holder, token.settings().purpose(), known.roles());
        Optional<String> key = Optional.of(JoinRequest.sha256(joinRequest.key()));
        RedeemJoinToken command = new RedeemJoinToken(token.id(), token.secretSha256(), holder.commonName(), pool, key);
        return call.submit(command, request.getRequestId())
                .thenCompose(joined -> withPool(call, pool)
                        .thenCompose(done -> respond(
                                call,
                                joined,
                                pool,
                                certificates(joinRequest, holder, Permit.of(joined.reply(), clock), authority))));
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
            checks.violate("id", "must be another name: " + name + " already has a role in this site");
        }
        checks.result(() -> holder);
    }

    /** A new site has no pool yet: it is created with its first host. */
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

    private static EnrollResponse.Builder certificates(
            JoinRequest joinRequest, Holder holder, Permit permit, SiteAuthority authority) {
        boolean isBroker = joinRequest.peerKey().isPresent();
        Issued issued = permit.issue(authority, joinRequest.key(), holder, isBroker ? Purpose.SERVER : Purpose.CLIENT);
        EnrollResponse.Builder response =
                EnrollResponse.newBuilder().setCertificate(issued.certificate()).setAuthority(issued.authority());
        if (isBroker) {
            Issued peer = permit.issue(authority, joinRequest.peerKey().get(), holder, Purpose.PEER);
            response.setPeerCertificate(peer.certificate()).setPeerAuthority(peer.authority());
        }
        return response;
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
