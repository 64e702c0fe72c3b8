package io.usher.node.replication.codec;

import static io.usher.node.replication.codec.ModelSamples.CLIENT;
import static io.usher.node.replication.codec.ModelSamples.FOLDER;
import static io.usher.node.replication.codec.ModelSamples.HOST;
import static io.usher.node.replication.codec.ModelSamples.POOL;
import static io.usher.node.replication.codec.ModelSamples.RESOURCE;
import static io.usher.node.replication.codec.ModelSamples.USER;
import static io.usher.node.replication.codec.ModelSamples.at;

import io.usher.core.model.LogTime;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.LimitKind;
import io.usher.core.model.decision.PoolFinding;
import io.usher.core.model.decision.Refused;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.FilterFinding;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.session.OverLimitPolicy;
import java.util.List;
import java.util.Optional;

/** Recorded decisions, with and without a host. */
final class DecisionSamples {

    private DecisionSamples() {}

    static Decision placed() {
        return new Decision(
                at(901, 2),
                new LogTime(1_700_000_000_999L),
                USER,
                RESOURCE.id(),
                DecisionRule.PLACED,
                Optional.of(BalancingMethod.RESOURCE_BASED),
                Optional.of(HOST.id()),
                List.of(new CandidateVerdict(
                        HOST.id(), Verdict.ELIGIBLE, 123_456, new ScoreTerms(1, 22, 333, 55_555, 4444))),
                List.of(new VerdictCount(Verdict.FULL, 3), new VerdictCount(Verdict.ELIGIBLE, 1)),
                List.of(new LimitFinding(LimitKind.USER_IN_POOL, 2, 3, OverLimitPolicy.NOTIFY_BOTH_AND_START)),
                List.of(new PoolFinding(
                        POOL.id(), BalancingMethod.DEPTH_FIRST, List.of(new VerdictCount(Verdict.LOST, 2)))),
                List.of(
                        new FilterFinding(
                                Optional.of(FOLDER.id()), Optional.of("staff"), FilterEffect.ALLOW, List.of()),
                        new FilterFinding(
                                Optional.empty(), Optional.empty(), FilterEffect.DENY, List.of(CriterionKind.GROUP))),
                List.of(new Label("zone", "west")),
                Optional.of(new Refused("ACCESS_DENIED", CLIENT, List.of(new GroupName("staff")), 7)));
    }

    static Decision withoutHost() {
        return new Decision(
                at(902, 1),
                new LogTime(5),
                USER,
                RESOURCE.id(),
                DecisionRule.NO_SEAT,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }
}
