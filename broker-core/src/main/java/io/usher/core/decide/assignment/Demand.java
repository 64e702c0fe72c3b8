package io.usher.core.decide.assignment;

import io.usher.core.model.LogTime;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.Refused;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A user's need of a host.
 *
 * @param since when the user asked
 * @param place in the queue; empty for a user who was refused a moment ago, and may try again
 * @param ownHost the host that is dedicated to the user, who takes no other
 * @param pools that may serve the user, in order of preference
 * @param labels that the host must carry
 * @param labelSets that the host should carry, the best first
 */
public record Demand(
        UserName user,
        LogTime since,
        Optional<QueueEntry> place,
        Optional<HostId> ownHost,
        List<PoolId> pools,
        List<Label> labels,
        List<List<Label>> labelSets) {

    /** Clients that cannot wait must wake a machine too. */
    private static final Duration REFUSAL_COUNTS = Duration.ofSeconds(30);

    /** The demand of waiting users in the order of the queue, then that of users who were just refused. */
    public static List<Demand> all(BrokerView view, LogTime now) {
        Stream<Demand> waiting = view.queueEntries().stream().sorted().flatMap(place -> of(view, place).stream());
        return Stream.concat(waiting, refused(view, now)).toList();
    }

    /** Empty for a user who waits for their own session. */
    public static Optional<Demand> of(BrokerView view, QueueEntry place) {
        return of(view, place.sessionRequest(), place.times().since(), Optional.of(place));
    }

    private static Stream<Demand> refused(BrokerView view, LogTime now) {
        SortedMap<UserName, Decision> latest = new TreeMap<>(Comparator.comparing(view.names()::user));
        for (Decision decision : view.decisionsYoungerThan(REFUSAL_COUNTS, now)) {
            if (isWithoutHost(decision) || !latest.isEmpty()) {
                latest.compute(decision.user(), (user, before) -> isWithoutHost(decision) ? decision : null);
            }
        }
        return latest.values().stream().flatMap(decision -> {
            Refused refused = decision.refused().orElseThrow();
            SessionRequest request = new SessionRequest(
                    decision.user(), decision.resource(), refused.client(), List.of(), false, List.of());
            return of(view, request, decision.time(), Optional.empty()).stream();
        });
    }

    private static boolean isWithoutHost(Decision decision) {
        return decision.refused().isPresent()
                && (decision.rule() == DecisionRule.NO_SEAT || decision.rule() == DecisionRule.BOUND_HOST_UNAVAILABLE);
    }

    private static Optional<Demand> of(
            BrokerView view, SessionRequest request, LogTime since, Optional<QueueEntry> place) {
        return view.resource(request.resource())
                .filter(resource -> new ExistingSession(view, resource)
                        .of(request.user(), request.client(), view.now())
                        .isEmpty())
                .map(resource -> {
                    List<PoolId> pools = resource.settings().pools();
                    UsageLimits limits = new UsageLimits(view, request.user(), resource);
                    return new Demand(
                            request.user(),
                            since,
                            place,
                            new DedicatedHostSearch(view, request).in(pools).map(HostBinding::host),
                            pools.stream().filter(pool -> admits(limits, pool)).toList(),
                            resource.settings().labels().requiredLabels(),
                            resource.settings()
                                    .labels()
                                    .labelSets(view.siteSettings()
                                            .zoneOf(request.client().address())));
                });
    }

    private static boolean admits(UsageLimits limits, PoolId pool) {
        return limits.in(pool).filter(finding -> finding.policy().refuses()).isEmpty();
    }

    /** Whether the host is in one of the pools, and carries the labels. */
    public boolean fits(Host host) {
        return pools.contains(host.pool()) && host.settings().labels().containsAll(labels);
    }
}
