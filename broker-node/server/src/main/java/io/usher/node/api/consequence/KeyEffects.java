package io.usher.node.api.consequence;

import io.usher.core.event.EnrollmentChange;
import io.usher.core.event.Event;
import io.usher.core.event.Event.EnrollmentChanged;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.proto.v1.Consequence.Kind;

/** Which machines lose their certificates, and which join tokens end with a person's. */
record KeyEffects(Transition change, Findings found) {

    private static final Effect SHUT_OUT =
            Effect.notice(Kind.KIND_ACCESS_LOST, "locks these machines out until they join with a token");
    private static final Effect VOIDED = Effect.notice(Kind.KIND_ACCESS_LOST, "revokes join tokens");

    void find() {
        change.events(Event.CertificatesRevoked.class).forEach(event -> revoked(event.holder()));
        if (change.before().featureLevel().covers(FeatureLevel.REVOKING_REMOVALS)) {
            // Also without a revocation, if the table has no room for one.
            change.events(EnrollmentChanged.class).stream()
                    .filter(event -> event.change() == EnrollmentChange.HOST_REMOVED)
                    .map(EnrollmentChanged::enrollment)
                    .filter(known -> known.keySha256().isPresent())
                    .forEach(known -> found.add(SHUT_OUT, "hosts/" + known.name(), known.name()));
        }
    }

    private void revoked(RevokedHolder holder) {
        String name = holder.name().substring(holder.name().indexOf(':') + 1);
        if (holder.unit().equals(JoinPurpose.HOST.unit())) {
            found.add(SHUT_OUT, "hosts/" + name, name);
        } else if (holder.unit().equals(JoinPurpose.GATEWAY.unit())) {
            found.add(SHUT_OUT, "gateways/" + name, name);
        } else {
            change.events(Event.JoinTokenRemoved.class)
                    .forEach(event -> found.add(
                            VOIDED, "joinTokens/" + event.token(), event.token().toString()));
        }
    }
}
