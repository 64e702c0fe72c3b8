package io.usher.core.decide.assignment;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.PoolFinding;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.placement.Placement;
import io.usher.core.placement.Ranking;
import io.usher.core.placement.UserRanking;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches a resource's pools in order of preference, until one has a host. The results of earlier pools are kept in
 * the counts, and in the candidates after those of the last pool.
 *
 * @param method the method of the pool that was searched last; empty when none was searched
 * @param kept limits of pools that kept the user from being placed there
 * @param passed the limit of the chosen host's pool that was reached and admitted the user all the same
 * @param pools the result for each pool; empty when one was enough
 * @param labels that hosts of the pool that was searched last had to carry
 */
record PoolSearch(
        Optional<Host> chosen,
        Optional<BalancingMethod> method,
        List<CandidateVerdict> candidates,
        List<VerdictCount> counts,
        List<LimitFinding> kept,
        Optional<LimitFinding> passed,
        List<PoolFinding> pools,
        List<Label> labels) {

    /**
     * The request of the search.
     *
     * @param place of a waiting user; users before it are not overtaken
     * @param labelSets labels that the host should carry, the best first and the required ones last; empty for any host
     * @param hosts that cannot take another session of the user
     * @param avoided hosts that the user gets only if no other has a seat
     */
    record Asker(
            Optional<QueueEntry> place, List<List<Label>> labelSets, SingleSessionHosts hosts, List<HostId> avoided) {

        Asker avoiding(List<HostId> others) {
            return new Asker(place, labelSets, hosts, others);
        }

        Ranking ranking(PoolId pool, List<Label> labels) {
            Ranking possible = hosts.ranking(pool, labels);
            return avoided.isEmpty() ? possible : new UserRanking(possible, avoided, Verdict.FAILED_FOR_USER);
        }
    }

    /**
     * Searches. A host with failing logons comes after those of all pools; at feature level 1 only after those of its
     * own.
     *
     * @param pools at least one, all of which exist: a pool in use cannot be deleted
     * @param limits for the user who asks
     */
    static PoolSearch through(BrokerView view, List<PoolId> pools, UsageLimits limits, Asker asker) {
        if (asker.avoided().isEmpty()) {
            return demotedLast(view, pools, limits, asker);
        }
        for (List<HostId> avoided : List.of(withSuspects(view, pools, asker.avoided()), asker.avoided())) {
            PoolSearch search = demotedLast(view, pools, limits, asker.avoiding(avoided));
            if (search.chosen().isPresent()) {
                return search;
            }
        }
        return demotedLast(view, pools, limits, asker.avoiding(List.of()));
    }

    /** Broken hosts are the emptiest, so a user who has met one would otherwise spend all attempts on the others. */
    private static List<HostId> withSuspects(BrokerView view, List<PoolId> pools, List<HostId> failed) {
        SortedSet<HostId> hosts = new TreeSet<>(failed);
        pools.stream()
                .flatMap(pool -> view.hostsOf(pool).stream())
                .filter(host -> host.health().isSuspect())
                .forEach(host -> hosts.add(host.id()));
        return List.copyOf(hosts);
    }

    private static PoolSearch demotedLast(BrokerView view, List<PoolId> pools, UsageLimits limits, Asker asker) {
        if (pools.size() > 1 && view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            PoolSearch sound = search(view, pools, limits, asker, true);
            boolean isAnyFailing = sound.counts().stream().anyMatch(count -> count.verdict() == Verdict.DEMOTED);
            return sound.chosen().isPresent() || !isAnyFailing
                    ? sound
                    : search(view, pools, limits, asker, false).amongAllOf(sound);
        }
        return search(view, pools, limits, asker, false);
    }

    /**
     * The same choice with the findings in the later pools, which explain why a host with failing logons was chosen.
     */
    private PoolSearch amongAllOf(PoolSearch whole) {
        List<CandidateVerdict> others = whole.candidates().stream()
                .filter(other -> candidates.stream()
                        .noneMatch(candidate -> candidate.host().equals(other.host())))
                .toList();
        return new PoolSearch(
                chosen,
                method,
                joined(candidates, others),
                whole.counts(),
                whole.kept(),
                passed,
                whole.pools(),
                labels);
    }

    /** @param isFailingLeftOut whether hosts whose logons fail are passed over */
    private static PoolSearch search(
            BrokerView view, List<PoolId> pools, UsageLimits limits, Asker asker, boolean isFailingLeftOut) {
        List<CandidateVerdict> candidates = List.of();
        List<VerdictCount> counts = List.of();
        List<LimitFinding> kept = new ArrayList<>();
        Optional<LimitFinding> passed = Optional.empty();
        Optional<BalancingMethod> method = Optional.empty();
        Optional<HostId> chosen = Optional.empty();
        List<PoolFinding> searched = new ArrayList<>();
        List<Label> labels = List.of();
        for (int i = 0; i < pools.size() && chosen.isEmpty(); i++) {
            Pool pool = view.pool(pools.get(i)).orElseThrow();
            passed = limits.in(pool.id());
            passed.filter(finding -> finding.policy().refuses()).ifPresent(kept::add);
            Optional<Verdict> closed = closed(view, pool.id(), passed, asker.place());
            if (!closed.equals(Optional.of(Verdict.USER_LIMIT))) {
                method = Optional.of(pool.settings().methodInEffect(view.featureLevel()));
            }
            labels = closed.isPresent() ? labels : meetable(view, pool.id(), asker);
            Placement placement =
                    closed.isPresent() ? keptOut(view, pool.id(), closed.get()) : place(view, pool, labels, asker);
            candidates = joined(placement.candidates(), candidates);
            counts = sum(counts, placement.counts());
            if (pools.size() > 1) {
                searched.add(finding(view, pool, placement.counts()));
            }
            chosen = placement.chosen().filter(host -> !isFailingLeftOut || !isLastResort(placement));
        }
        return new PoolSearch(
                chosen.map(host -> view.host(host).orElseThrow()),
                method,
                candidates,
                counts,
                kept,
                chosen.isPresent() ? passed : Optional.empty(),
                searched.size() > 1 ? searched : List.of(),
                labels);
    }

    private static boolean isLastResort(Placement placement) {
        return placement.candidates().get(0).verdict() == Verdict.DEMOTED;
    }

    /** The reason, if any, that excludes all hosts of the pool regardless of their state. */
    private static Optional<Verdict> closed(
            BrokerView view, PoolId pool, Optional<LimitFinding> reached, Optional<QueueEntry> asker) {
        if (reached.isPresent() && reached.get().policy().refuses()) {
            return Optional.of(Verdict.USER_LIMIT);
        }
        return QueueOrder.isAwaited(view, pool, asker) ? Optional.of(Verdict.AWAITED) : Optional.empty();
    }

    /**
     * The first set of labels that an available host carries; without one, the required labels. A host with failing
     * logons or too much load counts only where there is no other: a preference must not prevent logons.
     */
    private static List<Label> meetable(BrokerView view, PoolId pool, Asker asker) {
        List<List<Label>> labelSets = asker.labelSets();
        if (labelSets.isEmpty()) {
            return List.of();
        }
        Optional<List<Label>> met = view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                ? firstMet(pool, asker, PoolSearch::isUnimpaired).or(() -> firstMet(pool, asker, Verdict::isOverloaded))
                : Optional.empty();
        return met.or(() -> firstMet(pool, asker, Verdict::isPlaceable))
                .orElseGet(() -> labelSets.get(labelSets.size() - 1));
    }

    private static boolean isUnimpaired(Verdict verdict) {
        return verdict.isPlaceable() && !verdict.isOverloaded() && verdict != Verdict.DEMOTED;
    }

    private static Optional<List<Label>> firstMet(PoolId pool, Asker asker, Predicate<Verdict> isGood) {
        return asker.labelSets().stream()
                .filter(labels -> asker.ranking(pool, labels).best(1).stream()
                        .map(CandidateVerdict::verdict)
                        .anyMatch(isGood))
                .findFirst();
    }

    private static Placement place(BrokerView view, Pool pool, List<Label> labels, Asker asker) {
        Placement placement = Placement.search(
                pool.settings().methodInEffect(view.featureLevel()),
                asker.ranking(pool.id(), labels),
                view.cursor(pool.id()));
        return asker.labelSets().isEmpty()
                ? placement
                : new Placement(placement.chosen(), placement.candidates(), counts(view, pool.id(), asker));
    }

    /** A result without a host, with one reason for all. */
    private static Placement keptOut(BrokerView view, PoolId pool, Verdict verdict) {
        int hosts = view.hostsOf(pool).size();
        return new Placement(Optional.empty(), List.of(), List.of(new VerdictCount(verdict, hosts)));
    }

    /** The number of hosts for each verdict among those with the required labels, and the number of the others. */
    private static List<VerdictCount> counts(BrokerView view, PoolId pool, Asker asker) {
        List<Label> required = asker.labelSets().get(asker.labelSets().size() - 1);
        List<VerdictCount> counts =
                new ArrayList<>(asker.ranking(pool, required).counts());
        int suitable = counts.stream().mapToInt(VerdictCount::hosts).sum();
        counts.add(new VerdictCount(Verdict.UNSUITABLE, view.hostsOf(pool).size() - suitable));
        counts.sort(Comparator.comparing(VerdictCount::verdict));
        return counts;
    }

    /**
     * The sum of both counts.
     *
     * @param found in order of verdict, each once. Mostly one pool is searched, and thousands of decisions share this
     *     list
     */
    private static List<VerdictCount> sum(List<VerdictCount> earlier, List<VerdictCount> found) {
        if (earlier.isEmpty() && hasHostsInEach(found)) {
            return found;
        }
        Map<Verdict, Integer> hosts = new EnumMap<>(Verdict.class);
        Stream.concat(earlier.stream(), found.stream())
                .filter(count -> count.hosts() > 0)
                .forEach(count -> hosts.merge(count.verdict(), count.hosts(), Integer::sum));
        return hosts.entrySet().stream()
                .map(count -> new VerdictCount(count.getKey(), count.getValue()))
                .toList();
    }

    private static boolean hasHostsInEach(List<VerdictCount> counts) {
        for (VerdictCount count : counts) {
            if (count.hosts() == 0) {
                return false;
            }
        }
        return true;
    }

    private static List<CandidateVerdict> joined(List<CandidateVerdict> first, List<CandidateVerdict> then) {
        if (then.isEmpty()) {
            return first;
        }
        List<CandidateVerdict> all = new ArrayList<>(first);
        all.addAll(then);
        return all.subList(0, Math.min(all.size(), Decision.MAX_CANDIDATES));
    }

    private static PoolFinding finding(BrokerView view, Pool pool, List<VerdictCount> found) {
        return new PoolFinding(
                pool.id(),
                pool.settings().methodInEffect(view.featureLevel()),
                found.stream().filter(count -> count.hosts() > 0).toList());
    }

    /** Whether limits alone kept the user from every pool. */
    boolean isKeptOut() {
        return chosen.isEmpty() && method.isEmpty() && candidates.isEmpty();
    }

    /** Whether the search was limited to the user's own host. */
    boolean isOfOwnHost() {
        return method.isEmpty() && !candidates.isEmpty();
    }

    /** The limits that were reached. */
    List<LimitFinding> reached() {
        List<LimitFinding> all = new ArrayList<>(kept);
        passed.ifPresent(all::add);
        return all;
    }
}
