package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.PoolFinding;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.FilterEffect;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whoever has nothing but the explanation of a decision comes to the same decision: filters first, then limits, then
 * the best of the candidates, whose scores follow from their terms; and where nobody was chosen, nobody could be.
 */
final class DecisionsCanBeReplayed implements Invariant {

    private static final long HUNDRED = 100;
    private static final Set<DecisionRule> OWN =
            Set.of(DecisionRule.RECONNECTED, DecisionRule.EXISTING_SESSION, DecisionRule.SHARED_SESSION);

    @Override
    public void check(Transition t) {
        for (DecisionRecorded recorded : t.events(DecisionRecorded.class)) {
            Decision decision = recorded.decision();
            if (OWN.contains(decision.rule())) {
                checkOwnSession(t, decision);
            } else if (decision.rule() == DecisionRule.REFUSED) {
                assertThat(decision.refused()).isPresent();
                assertThat(decision.chosen()).isEmpty();
            } else {
                assertThat(decision.rule()).as("%s", decision).isIn(rules(decision));
                assertThat(decision.chosen()).as("%s", decision).isEqualTo(chosen(t, decision));
                checkScores(decision);
            }
        }
    }

    /** The user's own session wins: it was there before, and no other host is thought of. */
    private static void checkOwnSession(Transition t, Decision decision) {
        assertThat(t.before().sessions())
                .anyMatch(session -> session.user().equals(decision.user())
                        && decision.chosen().equals(Optional.of(session.host())));
        assertThat(decision.candidates()).isEmpty();
    }

    private static List<DecisionRule> rules(Decision decision) {
        if (decision.filters().stream().anyMatch(finding -> finding.effect() == FilterEffect.DENY)) {
            return List.of(DecisionRule.ACCESS_DENIED);
        }
        if (decision.method().isEmpty() && !decision.candidates().isEmpty()) {
            return isPlaceable(decision.candidates().get(0).verdict())
                    ? List.of(DecisionRule.DEDICATED)
                    : List.of(DecisionRule.BOUND_HOST_UNAVAILABLE, DecisionRule.QUEUED);
        }
        if (decision.method().isEmpty()) {
            assertThat(decision.limits()).anyMatch(finding -> finding.policy().refuses());
            return List.of(DecisionRule.OVER_LIMIT);
        }
        boolean isPlaceable = decision.counts().stream().anyMatch(count -> isPlaceable(count.verdict()));
        return isPlaceable ? List.of(DecisionRule.PLACED) : List.of(DecisionRule.NO_SEAT, DecisionRule.QUEUED);
    }

    /**
     * By verdict, then by the order of pools, then by score, then by name; a pool that goes round says its order
     * itself.
     */
    private static Optional<HostId> chosen(Transition t, Decision decision) {
        List<CandidateVerdict> placeable = decision.candidates().stream()
                .filter(candidate -> isPlaceable(candidate.verdict()))
                .toList();
        if (decision.method().equals(Optional.of(BalancingMethod.ROUND_ROBIN))) {
            return placeable.stream().findFirst().map(CandidateVerdict::host);
        }
        List<PoolId> pools = decision.pools().stream().map(PoolFinding::pool).toList();
        return placeable.stream()
                .min(Comparator.<CandidateVerdict>comparingInt(
                                candidate -> NaivePlacement.BEST_FIRST.indexOf(candidate.verdict()))
                        .thenComparingInt(candidate -> pools.indexOf(Transition.host(t.before(), candidate.host())
                                .orElseThrow()
                                .pool()))
                        .thenComparingLong(CandidateVerdict::score)
                        .thenComparing(CandidateVerdict::host))
                .map(CandidateVerdict::host);
    }

    private static void checkScores(Decision decision) {
        if (decision.method().isEmpty() || decision.method().get() == BalancingMethod.ROUND_ROBIN) {
            return;
        }
        boolean isDeepest = decision.method().get() == BalancingMethod.DEPTH_FIRST;
        for (CandidateVerdict candidate : decision.candidates()) {
            ScoreTerms terms = candidate.terms();
            long sum = terms.sessions() + terms.memory() + terms.cpu() + terms.custom();
            long score = sum * HUNDRED / terms.weight();
            // With several pools the candidates of earlier ones were compared by another method; at best they are
            // demoted.
            boolean isOfLastPool =
                    candidate.verdict() != Verdict.DEMOTED || decision.pools().size() < 2;
            if (isPlaceable(candidate.verdict()) && isOfLastPool) {
                assertThat(candidate.score()).as("%s", candidate).isEqualTo(isDeepest ? -score : score);
            }
        }
    }

    private static boolean isPlaceable(Verdict verdict) {
        return NaivePlacement.BEST_FIRST.contains(verdict);
    }
}
