package io.usher.core.placement;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.pool.PoolSettings;

/**
 * Prefers the host with the fewest taken seats divided by its weight, with this session added: the divisor method of
 * D'Hondt, which distributes seats in proportion to weights. However many sessions are begun, no host has fewer than
 * its share rounded down, and a light host has to wait until its share reaches one. Keeps no state except the seats
 * themselves, so that the shares recover after sessions have ended, in whatever order.
 */
final class Weighted implements PlacementMethod {

    @Override
    public ScoreTerms terms(Candidate eligible, PoolSettings settings) {
        return ScoreTerms.ofSessions(eligible.taken() + 1, eligible.weight());
    }
}
