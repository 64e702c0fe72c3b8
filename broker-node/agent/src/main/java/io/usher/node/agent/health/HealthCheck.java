package io.usher.node.agent.health;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * One thing that a logon needs.
 *
 * @param interval between two runs while it passes
 * @param timedOut its result while a run is overdue
 * @param probe may block, even forever, as on a dead file server
 */
public record HealthCheck(String name, Duration interval, CheckResult timedOut, Supplier<CheckResult> probe) {

    /** Long enough for a host in a logon storm. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);
}
