package io.usher.core.model.decision;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.resource.FilterFinding;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;

/**
 * The record of an assignment's decision, with all data that it was based on.
 *
 * @param position position of the assigning command; names the decision
 * @param method the method of the pool that was searched last; empty when no placement was needed
 * @param chosen the host, empty when none was available
 * @param candidates the chosen host first, then the next best, then rejected ones; at most {@link #MAX_CANDIDATES}
 * @param counts all examined hosts by verdict
 * @param limits limits on users that were reached, whether or not they prevented the session
 * @param pools that were searched, in order of preference, where one was not enough: each but the last had no available
 *     host
 * @param filters results of the filters of the resource and its folders, the outermost first
 * @param labels that hosts of the pool that was searched last had to carry: the required ones, and the preference that
 *     narrowed the choice
 * @param refused the refusal and the data of the client, where the user got no session
 */
public record Decision(
        LogPosition position,
        LogTime time,
        UserName user,
        ResourceId resource,
        DecisionRule rule,
        Optional<BalancingMethod> method,
        Optional<HostId> chosen,
        List<CandidateVerdict> candidates,
        List<VerdictCount> counts,
        List<LimitFinding> limits,
        List<PoolFinding> pools,
        List<FilterFinding> filters,
        List<Label> labels,
        @AddedLater(level = 3) Optional<Refused> refused) {

    /** Candidates kept of one decision; the others are only counted. */
    public static final int MAX_CANDIDATES = 16;

    public Decision {
        candidates = List.copyOf(candidates);
        counts = List.copyOf(counts);
        limits = List.copyOf(limits);
        pools = List.copyOf(pools);
        filters = List.copyOf(filters);
        labels = List.copyOf(labels);
        Range.require("number of candidates", candidates.size(), 0, MAX_CANDIDATES);
    }

    /** A decision without labels. */
    public Decision(
            LogPosition position,
            LogTime time,
            UserName user,
            ResourceId resource,
            DecisionRule rule,
            Optional<BalancingMethod> method,
            Optional<HostId> chosen,
            List<CandidateVerdict> candidates,
            List<VerdictCount> counts,
            List<LimitFinding> limits,
            List<PoolFinding> pools,
            List<FilterFinding> filters) {
        this(
                position,
                time,
                user,
                resource,
                rule,
                method,
                chosen,
                candidates,
                counts,
                limits,
                pools,
                filters,
                List.of(),
                Optional.empty());
    }

    /** The same decision with the refusal that the client got. */
    public Decision with(Refused newRefused) {
        return new Decision(
                position,
                time,
                user,
                resource,
                rule,
                method,
                chosen,
                candidates,
                counts,
                limits,
                pools,
                filters,
                labels,
                Optional.of(newRefused));
    }

    /** Whether administrators are to be notified of a reached limit. */
    public boolean notifiesAdministrators() {
        return limits.stream().anyMatch(finding -> finding.policy().notifiesAdministrators());
    }
}
