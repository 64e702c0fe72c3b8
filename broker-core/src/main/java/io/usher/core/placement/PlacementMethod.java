package io.usher.core.placement;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.PoolSettings;
import java.util.List;
import java.util.Optional;

/** The method by which a pool chooses among its available hosts. Pure: equal arguments give equal answers. */
interface PlacementMethod {

    /** The method for a setting. */
    static PlacementMethod of(BalancingMethod method) {
        return switch (method) {
            case RESOURCE_BASED -> new ResourceBased();
            case ROUND_ROBIN -> new RoundRobin();
            case LEAST_SESSIONS -> new LeastSessions();
            case BREADTH_FIRST -> new BreadthFirst();
            case DEPTH_FIRST -> new DepthFirst();
            case WEIGHTED -> new Weighted();
        };
    }

    /** The terms by which an available host is compared; computed whenever the host changes. */
    ScoreTerms terms(Candidate eligible, PoolSettings settings);

    /** The terms as one number, the lowest first. */
    default long score(ScoreTerms terms) {
        return terms.total();
    }

    /**
     * Returns hosts in order, the chosen one first.
     *
     * @param cursor the host that was chosen last in this pool
     * @param limit most hosts to return
     */
    default List<CandidateVerdict> choose(Ranking ranking, Optional<HostId> cursor, int limit) {
        return ranking.best(limit);
    }
}
