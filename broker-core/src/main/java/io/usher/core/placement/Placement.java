package io.usher.core.placement;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.BalancingMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of searching one pool for a host.
 *
 * @param chosen the host, empty when none may take the session
 * @param candidates the chosen one first, then the next best, then rejected ones in order of id; bounded as in a
 *     decision
 * @param counts all hosts of the pool by verdict
 */
public record Placement(Optional<HostId> chosen, List<CandidateVerdict> candidates, List<VerdictCount> counts) {

    public Placement {
        candidates = List.copyOf(candidates);
        counts = List.copyOf(counts);
    }

    /**
     * Searches a pool.
     *
     * @param cursor the host that was chosen last in the pool
     */
    public static Placement search(BalancingMethod method, Ranking ranking, Optional<HostId> cursor) {
        List<CandidateVerdict> candidates = PlacementMethod.of(method).choose(ranking, cursor, Decision.MAX_CANDIDATES);
        Optional<HostId> chosen = candidates.isEmpty()
                ? Optional.empty()
                : Optional.of(candidates.get(0).host());
        List<CandidateVerdict> rejected = ranking.rejected(Decision.MAX_CANDIDATES - candidates.size());
        if (!rejected.isEmpty()) {
            candidates = new ArrayList<>(candidates);
            candidates.addAll(rejected);
        }
        return new Placement(chosen, candidates, ranking.counts());
    }
}
