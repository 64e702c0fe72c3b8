package io.usher.core.placement;

import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.HostCounter;
import io.usher.core.model.pool.CounterWeights;
import io.usher.core.model.pool.Counters;
import io.usher.core.model.pool.CustomCounter;
import io.usher.core.model.pool.PoolSettings;
import java.util.List;

/**
 * Prefers the host with the lowest weighted sum of its counters in use, divided by the host's weight. Load that the
 * reports do not show yet counts as well, so that a logon storm does not hit the host that was idle in its last report.
 */
final class ResourceBased implements PlacementMethod {

    @Override
    public ScoreTerms terms(Candidate eligible, PoolSettings settings) {
        Counters counters = settings.counters();
        CounterWeights weights = counters.weights();
        return new ScoreTerms(
                counters.sessions() ? weighted(sessions(eligible, counters), weights.sessionsWeight()) : 0,
                counters.memory() ? weighted(Settling.soon(eligible, HostCounter.MEMORY), weights.memoryWeight()) : 0,
                counters.cpu() ? weighted(Settling.soon(eligible, HostCounter.CPU), weights.cpuWeight()) : 0,
                counters.custom().isEmpty() ? 0 : custom(counters.custom(), eligible),
                eligible.weight());
    }

    /**
     * Divided by the seats that the host can fill: fewer than configured where processors or memory run out before.
     * Most hosts have the default number of seats, small ones as many as large ones.
     */
    private static long sessions(Candidate host, Counters counters) {
        long seats = host.taken() * ScoreTerms.ONE / host.maxSessions();
        long memory = counters.memory() ? Settling.expected(host, HostCounter.MEMORY) : 0;
        long cpu = counters.cpu() ? Settling.expected(host, HostCounter.CPU) : 0;
        return Math.max(seats, Math.max(memory, cpu));
    }

    private static long custom(List<CustomCounter> counters, Candidate host) {
        long sum = 0;
        for (CustomCounter counter : counters) {
            sum += weighted(Settling.soon(host, new HostCounter.Custom(counter.name())), counter.weight());
        }
        return sum;
    }

    private static long weighted(long ratio, int weight) {
        return ratio * weight / CounterWeights.DEFAULT_WEIGHT;
    }
}
