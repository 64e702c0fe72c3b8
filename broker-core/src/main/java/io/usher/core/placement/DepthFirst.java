package io.usher.core.placement;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.pool.PoolSettings;

/**
 * Prefers the host with the most taken seats among those with a free one, as Azure Virtual Desktop defines it: the
 * number counts, neither the host's seats nor its weight. Fills one host before the next is used, so that idle ones can
 * be switched off.
 */
final class DepthFirst implements PlacementMethod {

    @Override
    public ScoreTerms terms(Candidate eligible, PoolSettings settings) {
        return ScoreTerms.ofSessions(eligible.taken(), EffectiveHostPolicy.DEFAULT_WEIGHT);
    }

    @Override
    public long score(ScoreTerms terms) {
        return -terms.total();
    }
}
