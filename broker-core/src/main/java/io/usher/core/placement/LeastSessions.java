package io.usher.core.placement;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.pool.PoolSettings;

/**
 * Prefers the host with the fewest taken seats, pending ones included, divided by its weight, as Microsoft's broker
 * defines it: a host of weight 200 carries twice the sessions of one of 100. Empty hosts are equal whatever their
 * weight.
 */
final class LeastSessions implements PlacementMethod {

    @Override
    public ScoreTerms terms(Candidate eligible, PoolSettings settings) {
        return ScoreTerms.ofSessions(eligible.taken(), eligible.weight());
    }
}
