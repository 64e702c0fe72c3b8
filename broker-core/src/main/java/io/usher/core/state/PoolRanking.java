package io.usher.core.state;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.health.PoolHealth;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.SeatCost;
import io.usher.core.placement.Candidate;
import io.usher.core.placement.HostEvaluation;
import io.usher.core.placement.Ranking;
import io.usher.core.state.table.Place;
import io.usher.core.state.table.Places;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The current ranking of the hosts of one pool. Follows from site, pool, hosts and seats alone. */
final class PoolRanking implements Ranking {

    private final Pool pool;
    private final SeatCost seatCost;
    private final HostPolicy siteHosts;
    private final FeatureLevel level;
    private final Bindings bindings;
    private final Places places = new Places();
    private final Map<Verdict, NavigableMap<HostId, Place>> placeable = new EnumMap<>(Verdict.class);
    private final NavigableMap<HostId, Place> rejected = new TreeMap<>();
    private final NavigableSet<Place> byScore = new TreeSet<>();
    // By the labels that their hosts carry, the one that was unused for the longest time first.
    private final Map<List<Label>, PoolRanking> narrowed = new LinkedHashMap<>(16, 0.75f, true);
    private final List<Label> labels;
    private final Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
    // Every decision keeps a list of them, and they hardly ever change.
    private List<VerdictCount> latestCounts = List.of();
    private HostPolicy latestOwn = HostPolicy.INHERITED;
    private EffectiveHostPolicy latestInEffect;
    private boolean failsOpen;

    /**
     * Begins without hosts.
     *
     * @param siteHosts the site's settings of hosts
     * @param level of the site
     * @param bindings of hosts to owners
     */
    PoolRanking(Pool pool, HostPolicy siteHosts, FeatureLevel level, Bindings bindings) {
        this(pool, siteHosts, level, bindings, List.of());
    }

    private PoolRanking(Pool pool, HostPolicy siteHosts, FeatureLevel level, Bindings bindings, List<Label> labels) {
        this.labels = labels;
        this.pool = pool;
        this.seatCost = pool.seatCost().orElse(SeatCost.UNKNOWN);
        this.siteHosts = siteHosts;
        this.level = level;
        this.bindings = bindings;
        Verdict.PLACEABLE.forEach(verdict -> placeable.put(verdict, new TreeMap<>()));
        this.latestInEffect = EffectiveHostPolicy.of(latestOwn, pool.settings().hosts(), siteHosts);
    }

    /** Returns whether the pool begins or ceases to fail open, so that its unhealthy hosts have to be updated. */
    boolean follow(PoolHealth health) {
        boolean before = failsOpen;
        failsOpen = health.failsOpen(pool.settings());
        narrowed.values().forEach(narrow -> narrow.failsOpen = failsOpen);
        return failsOpen != before;
    }

    /** The host or its seats changed. */
    void update(Host host, SeatCount seats) {
        if (!narrowed.isEmpty()) {
            narrowed.values().forEach(narrow -> narrow.update(host, seats));
        }
        if (!labels.isEmpty() && !host.settings().labels().containsAll(labels)) {
            take(host.id());
            return;
        }
        boolean bound = pool.settings().dedication().isOn() && bindings.isInForce(pool, host.id());
        Candidate candidate = new Candidate(
                host,
                inEffect(host.settings().policy()).within(host.registration().sessionLimit()),
                seats.taken(),
                seats.logons(level),
                seats.inFlight(),
                seatCost,
                bound,
                failsOpen);
        CandidateVerdict standing = HostEvaluation.of(candidate, pool.settings(), pool.rollout(), level);
        Optional<Place> place = placeOf(host.id());
        if (place.isPresent() && place.get().standing().verdict() == standing.verdict()) {
            score(place.get(), standing);
        } else {
            take(host.id());
            add(standing);
        }
    }

    /** The changed host is mostly the one that was just chosen, and is still the best. */
    private Optional<Place> placeOf(HostId host) {
        if (!byScore.isEmpty()) {
            Place best = byScore.first();
            if (best.standing().host().equals(host)) {
                return Optional.of(best);
            }
        }
        return places.find(host);
    }

    /** Most hosts of a pool have the same settings, mostly none: the result is kept. */
    private EffectiveHostPolicy inEffect(HostPolicy own) {
        if (!own.equals(latestOwn)) {
            latestOwn = own;
            latestInEffect = EffectiveHostPolicy.of(own, pool.settings().hosts(), siteHosts);
        }
        return latestInEffect;
    }

    /** The host left the pool. */
    void remove(HostId host) {
        narrowed.values().forEach(narrow -> narrow.remove(host));
        take(host);
    }

    private void take(HostId host) {
        places.remove(host).ifPresent(place -> {
            Verdict verdict = place.standing().verdict();
            table(verdict).remove(host);
            byScore.remove(place);
            counts.computeIfPresent(verdict, (key, hosts) -> hosts > 1 ? hosts - 1 : null);
            latestCounts = List.of();
        });
    }

    /**
     * A separate ranking of the hosts that carry some labels, which is kept up to date.
     *
     * @param fill adds all hosts to a new one
     */
    Ranking narrowed(List<Label> wanted, Consumer<PoolRanking> fill) {
        PoolRanking known = narrowed.get(wanted);
        if (known != null) {
            return known;
        }
        PoolRanking narrow = new PoolRanking(pool, siteHosts, level, bindings, wanted);
        narrow.failsOpen = failsOpen;
        fill.accept(narrow);
        narrowed.put(wanted, narrow);
        if (narrowed.size() > Limits.NARROWED_RANKINGS) {
            narrowed.remove(narrowed.keySet().iterator().next());
        }
        return narrow;
    }

    private void add(CandidateVerdict standing) {
        Place place = places.add(standing);
        table(standing.verdict()).put(standing.host(), place);
        counts.merge(standing.verdict(), 1, Integer::sum);
        latestCounts = List.of();
        if (standing.verdict().isPlaceable()) {
            byScore.add(place);
        }
    }

    /** The usual change: the same verdict with another score. */
    private void score(Place place, CandidateVerdict standing) {
        boolean isMoved = standing.verdict().isPlaceable()
                && standing.score() != place.standing().score();
        if (isMoved) {
            byScore.remove(place);
        }
        place.stand(standing);
        if (isMoved) {
            byScore.add(place);
        }
    }

    private NavigableMap<HostId, Place> table(Verdict verdict) {
        return placeable.getOrDefault(verdict, rejected);
    }

    @Override
    public List<CandidateVerdict> best(int limit) {
        return standings(byScore, limit);
    }

    @Override
    public List<CandidateVerdict> after(Optional<HostId> cursor, int limit) {
        List<CandidateVerdict> inTurn = new ArrayList<>(limit);
        for (Verdict verdict : Verdict.PLACEABLE) {
            if (!table(verdict).isEmpty()) {
                inTurn.addAll(inTurn(table(verdict), cursor, limit - inTurn.size()));
            }
        }
        return inTurn;
    }

    private static List<CandidateVerdict> inTurn(
            NavigableMap<HostId, Place> hosts, Optional<HostId> cursor, int limit) {
        if (cursor.isEmpty()) {
            return standings(hosts.values(), limit);
        }
        List<CandidateVerdict> inTurn =
                standings(hosts.tailMap(cursor.get(), false).values(), limit);
        inTurn.addAll(standings(hosts.headMap(cursor.get(), true).values(), limit - inTurn.size()));
        return inTurn;
    }

    @Override
    public List<CandidateVerdict> rejected(int limit) {
        return rejected.isEmpty() ? List.of() : standings(rejected.values(), limit);
    }

    @Override
    public Optional<CandidateVerdict> find(HostId host) {
        return places.find(host).map(Place::standing);
    }

    @Override
    public List<VerdictCount> counts() {
        // Read once: a dry run may read it at the same time.
        List<VerdictCount> known = latestCounts;
        if (known.isEmpty()) {
            List<VerdictCount> anew = new ArrayList<>(counts.size());
            counts.forEach((verdict, hosts) -> anew.add(new VerdictCount(verdict, hosts)));
            known = List.copyOf(anew);
            latestCounts = known;
        }
        return known;
    }

    private static List<CandidateVerdict> standings(Collection<Place> places, int limit) {
        List<CandidateVerdict> list = new ArrayList<>(limit);
        for (Place place : places) {
            if (list.size() == limit) {
                break;
            }
            list.add(place.standing());
        }
        return list;
    }
}
