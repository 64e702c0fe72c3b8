package io.usher.core.model.decision;

import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.PoolId;
import java.util.List;

/**
 * The result of searching one pool.
 *
 * @param method by which it would choose a host
 * @param counts its hosts by verdict
 */
public record PoolFinding(PoolId pool, BalancingMethod method, List<VerdictCount> counts) {

    public PoolFinding {
        counts = List.copyOf(counts);
    }
}
