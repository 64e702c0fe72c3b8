package io.usher.core.state.table;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Verdict;

/**
 * A host in the ranking of its pool. Its score and its number are fields of the object itself: comparing two places
 * reads nothing else, which keeps a choice among 10,000 hosts near the cost of one among 100. Before its standing
 * changes, a place must be removed from sorted tables, and added again afterwards.
 */
public final class Place implements Comparable<Place> {

    private long number;
    private long score;
    private int tier;
    private CandidateVerdict standing;

    /**
     * A host's place.
     *
     * @param number orders the hosts of the pool as their ids do
     */
    Place(CandidateVerdict standing, long number) {
        this.number = number;
        this.standing = standing;
        stand(standing);
    }

    public CandidateVerdict standing() {
        return standing;
    }

    public long number() {
        return number;
    }

    void number(long other) {
        number = other;
    }

    public void stand(CandidateVerdict now) {
        standing = now;
        score = now.score();
        tier = Verdict.PLACEABLE.indexOf(now.verdict());
    }

    /** The best first: by verdict, then by score, then by id. */
    @Override
    public int compareTo(Place other) {
        if (tier != other.tier) {
            return Integer.compare(tier, other.tier);
        }
        return score != other.score ? Long.compare(score, other.score) : Long.compare(number, other.number);
    }
}
