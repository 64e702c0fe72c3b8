package io.usher.core.placement;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.pool.PoolSettings;

/**
 * Prefers the host with the fewest taken seats, as Azure Virtual Desktop defines it: the number counts, neither the
 * host's seats nor its weight. Spreads users over all hosts, which gives each the largest share of a machine.
 */
final class BreadthFirst implements PlacementMethod {

    @Override
    public ScoreTerms terms(Candidate eligible, PoolSettings settings) {
        return ScoreTerms.ofSessions(eligible.taken(), EffectiveHostPolicy.DEFAULT_WEIGHT);
    }
}
