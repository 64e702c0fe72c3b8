package io.usher.core.decide.enrollment;

import io.usher.core.command.Refusal;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.decide.common.Ruling;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.List;
import java.util.stream.Stream;

/**
 * Revokes the certificates of machines that are removed. A site with another CA, or without TLS, revokes none: it has
 * no token with which they could come back.
 */
public record RemovedMachines(BrokerView view, LogTime now) {

    /**
     * Hosts are many, and remove themselves, so they get only a part of the table. One that finds no room is still
     * refused when it registers or renews, because its enrollment says that it was removed.
     */
    Ruling ofHost(HostId id, Ruling removal) {
        if (removal.reply() instanceof Refusal || !isInForce() || !issuesCertificates()) {
            return removal;
        }
        RevokedHolder holder = holder(JoinPurpose.HOST, id.value());
        return Revocation.fit(view, List.of(holder), Limits.REVOKED_HOLDERS / 4)
                ? Revocation.adding(view, holder, removal)
                : removal;
    }

    /** Adds the revocation to the removal of a gateway, or refuses both. */
    public Ruling ofGateway(GatewayId id, Ruling removal) {
        if (!revokesGateway(id.value())) {
            return removal;
        }
        RevokedHolder holder = holder(JoinPurpose.GATEWAY, id.value());
        return Revocation.fit(view, List.of(holder), Limits.REVOKED_HOLDERS)
                ? Revocation.adding(view, holder, removal)
                : Revocation.tooMany(Limits.REVOKED_HOLDERS);
    }

    /** The broker has left the group already, so a full table cannot refuse this. The ids of brokers are bounded. */
    public Ruling ofBroker(BrokerId id, Ruling removal) {
        String gateway = GatewayId.nameBeside(id.value());
        return revokesGateway(gateway)
                ? Revocation.adding(view, holder(JoinPurpose.GATEWAY, gateway), removal)
                : removal;
    }

    /** Whether the removal of a gateway, or of the broker beside it, revokes its certificates. */
    public boolean revokesGateway(String name) {
        return isInForce() && (issuesCertificates() || isListedBesideBroker(name));
    }

    /** Whether a machine has joined and still has its access, although it may never have registered. */
    public boolean hasJoined(JoinPurpose purpose, String machine) {
        HolderName name = new HolderName(view, now, purpose, machine);
        return isInForce()
                && name.ofMachine()
                        .filter(known ->
                                known.keySha256().isPresent() && !known.removed() && !name.isRevoked(known.issued()))
                        .isPresent();
    }

    private boolean isInForce() {
        return view.featureLevel().covers(FeatureLevel.REVOKING_REMOVALS);
    }

    /** Only the site's own CA records keys. */
    private boolean issuesCertificates() {
        return Stream.of(JoinPurpose.values())
                .anyMatch(purpose -> view.security().enrollments().of(purpose).stream()
                        .anyMatch(known -> known.keySha256().isPresent()));
    }

    /** The key of such a gateway is recorded only at its first renewal, and may be the only one in a small site. */
    private boolean isListedBesideBroker(String name) {
        return view.gateways().all().stream()
                        .anyMatch(gateway -> gateway.id().value().equals(name))
                && view.brokers().stream()
                        .anyMatch(broker ->
                                GatewayId.nameBeside(broker.id().value()).equals(name));
    }

    private RevokedHolder holder(JoinPurpose purpose, String name) {
        return Revocation.of(view, now, new RevokeCertificates("cn:" + name, purpose.unit()));
    }
}
