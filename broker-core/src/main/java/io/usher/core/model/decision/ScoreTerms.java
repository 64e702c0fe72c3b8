package io.usher.core.model.decision;

import io.usher.core.model.host.EffectiveHostPolicy;

/**
 * The components of a score, in millionths: of the host's capacity, times the counter's weight, for the resource-based
 * method; of one session for methods that count sessions. An unused counter has the value 0.
 *
 * @param sessions seats taken, divided by those that the host can fill where ratios are compared
 * @param memory memory used, seats in flight included, divided by memory present
 * @param cpu processor share used, seats in flight included
 * @param custom sum of the custom counters, seats in flight included
 * @param weight of the host, by which the sum is divided; 100 where the method ignores weights
 */
public record ScoreTerms(long sessions, long memory, long cpu, long custom, int weight) {

    /** One whole: a host's capacity, or one session. */
    public static final long ONE = 1_000_000;
    /** The terms of a host without a score. */
    public static final ScoreTerms NONE = new ScoreTerms(0, 0, 0, 0, EffectiveHostPolicy.DEFAULT_WEIGHT);

    /** The terms of a method that counts sessions. */
    public static ScoreTerms ofSessions(int sessions, int weight) {
        return new ScoreTerms(sessions * ONE, 0, 0, 0, weight);
    }

    /**
     * The sum divided by the weight, in millionths at the default weight, rounded down. Still, no two hosts become
     * equal whose sessions over weight differ: two such fractions differ by 1/10000² at least, which is one step of the
     * total.
     */
    public long total() {
        return (sessions + memory + cpu + custom) * EffectiveHostPolicy.DEFAULT_WEIGHT / weight;
    }
}
