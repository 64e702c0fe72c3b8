package io.usher.core.model.decision;

import io.usher.core.model.session.OverLimitPolicy;

/**
 * A limit on users that an assignment reached.
 *
 * @param limit allowed number
 * @param found number before the assignment, at least the limit
 * @param policy applied policy
 */
public record LimitFinding(LimitKind kind, int limit, int found, OverLimitPolicy policy) {}
