package io.usher.core.state.gateway;

import io.usher.core.event.AcmeChallengeCreated;
import io.usher.core.event.AcmeChallengeRemoved;
import io.usher.core.event.Event;
import io.usher.core.event.GatewayChanged;
import io.usher.core.event.GatewayRemoved;
import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The gateways and their ACME challenges. Not thread-safe. */
public final class GatewayTables implements GatewayView {

    private final SortedMap<String, AcmeChallenge> acmeChallenges = new TreeMap<>();
    private final SortedMap<GatewayId, Gateway> gateways = new TreeMap<>();

    public void restore(Collection<Gateway> storedGateways, Collection<AcmeChallenge> storedChallenges) {
        storedChallenges.forEach(challenge -> acmeChallenges.put(challenge.name(), challenge));
        storedGateways.forEach(gateway -> gateways.put(gateway.id(), gateway));
    }

    public void apply(Event.GatewayEvent event) {
        if (event instanceof GatewayChanged e) {
            gateways.put(e.gateway().id(), e.gateway());
        } else if (event instanceof GatewayRemoved e) {
            gateways.remove(e.gateway());
        } else if (event instanceof AcmeChallengeCreated e) {
            acmeChallenges.put(e.challenge().name(), e.challenge());
        } else if (event instanceof AcmeChallengeRemoved e) {
            acmeChallenges.remove(e.name());
        }
    }

    @Override
    public Collection<AcmeChallenge> acmeChallenges() {
        return acmeChallenges.values();
    }

    @Override
    public Optional<AcmeChallenge> acmeChallenge(String name) {
        return Optional.ofNullable(acmeChallenges.get(name));
    }

    @Override
    public Collection<Gateway> all() {
        return gateways.values();
    }

    @Override
    public Optional<Gateway> find(GatewayId id) {
        return Optional.ofNullable(gateways.get(id));
    }
}
