package io.usher.core.placement;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.HostId;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A ranking for one user: available hosts that are not for that user are rejected. */
public final class UserRanking implements Ranking {

    private final Ranking all;
    private final Verdict verdict;
    private final SortedMap<HostId, Verdict> excluded = new TreeMap<>();

    /**
     * Wraps the ranking of a pool.
     *
     * @param hosts to reject with the verdict; may be of any pool
     */
    public UserRanking(Ranking all, List<HostId> hosts, Verdict verdict) {
        this.verdict = verdict;
        this.all = all;
        hosts.stream()
                .flatMap(host -> all.find(host).stream())
                .filter(standing -> standing.verdict().isPlaceable())
                .forEach(standing -> excluded.put(standing.host(), standing.verdict()));
    }

    @Override
    public List<CandidateVerdict> best(int limit) {
        return available(all.best(limit + excluded.size()), limit);
    }

    @Override
    public List<CandidateVerdict> after(Optional<HostId> cursor, int limit) {
        return available(all.after(cursor, limit + excluded.size()), limit);
    }

    @Override
    public List<CandidateVerdict> rejected(int limit) {
        return Stream.concat(
                        all.rejected(limit).stream(), excluded.keySet().stream().map(this::rejection))
                .sorted(Comparator.comparing(CandidateVerdict::host))
                .limit(limit)
                .toList();
    }

    @Override
    public Optional<CandidateVerdict> find(HostId host) {
        return excluded.containsKey(host) ? Optional.of(rejection(host)) : all.find(host);
    }

    @Override
    public List<VerdictCount> counts() {
        Map<Verdict, Integer> hosts = new EnumMap<>(Verdict.class);
        all.counts().forEach(count -> hosts.put(count.verdict(), count.hosts()));
        for (Verdict former : excluded.values()) {
            hosts.merge(former, -1, Integer::sum);
            hosts.merge(verdict, 1, Integer::sum);
        }
        return hosts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> new VerdictCount(count.getKey(), count.getValue()))
                .toList();
    }

    private List<CandidateVerdict> available(List<CandidateVerdict> hosts, int limit) {
        return hosts.stream()
                .filter(standing -> !excluded.containsKey(standing.host()))
                .limit(limit)
                .toList();
    }

    private CandidateVerdict rejection(HostId host) {
        return new CandidateVerdict(host, verdict, 0, ScoreTerms.NONE);
    }
}
