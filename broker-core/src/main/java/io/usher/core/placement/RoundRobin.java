package io.usher.core.placement;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the next host in the order of ids after the one chosen last; the score is the place in that order. */
final class RoundRobin implements PlacementMethod {

    @Override
    public ScoreTerms terms(Candidate eligible, PoolSettings settings) {
        return ScoreTerms.NONE;
    }

    @Override
    public List<CandidateVerdict> choose(Ranking ranking, Optional<HostId> cursor, int limit) {
        List<CandidateVerdict> inTurn = new ArrayList<>(limit);
        for (CandidateVerdict next : ranking.after(cursor, limit)) {
            inTurn.add(new CandidateVerdict(next.host(), next.verdict(), inTurn.size(), next.terms()));
        }
        return inTurn;
    }
}
