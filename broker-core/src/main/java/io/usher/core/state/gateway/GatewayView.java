package io.usher.core.state.gateway;

import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import java.util.Collection;
import java.util.Optional;

/** Queries on gateways and their ACME challenges. Not thread-safe. */
public interface GatewayView {

    /** Live view of the ACME challenges, in order of name; some may have expired. */
    Collection<AcmeChallenge> acmeChallenges();

    /** The ACME challenge of a name; it may have expired. */
    Optional<AcmeChallenge> acmeChallenge(String name);

    /** Live view of the gateways, in order of name. */
    Collection<Gateway> all();

    /** A gateway that has registered. */
    Optional<Gateway> find(GatewayId id);
}
