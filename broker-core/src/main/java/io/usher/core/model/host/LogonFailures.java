package io.usher.core.model.host;

import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import java.time.Duration;

/**
 * The failed logons of a host since its last successful one.
 *
 * @param failedLogons consecutive leases of pending sessions that ended without an arrival
 * @param latestFailure when the latest one ended; 0 without any
 */
public record LogonFailures(int failedLogons, LogTime latestFailure) {

    /** Failures after which a host is ranked last. One may be a user who gave up; three point to the host. */
    public static final int DEMOTING = 3;
    /** How long failures count against a host after the latest one. */
    public static final Duration MEMORY = Duration.ofMinutes(5);
    /** No failures. */
    public static final LogonFailures NONE = new LogonFailures(0, LogTime.ZERO);

    private static final int MAX_COUNT = 1_000_000;

    public LogonFailures {
        Range.require("number of failed logons", failedLogons, 0, MAX_COUNT);
    }

    /** Adds failures. Earlier ones that are forgotten by now do not count any longer. */
    public LogonFailures plus(int failures, LogTime now) {
        int before = forgotten().isAfter(now) ? failedLogons : 0;
        return new LogonFailures(Math.min(before + failures, MAX_COUNT), now);
    }

    /** Whether the host is ranked last. */
    public boolean areDemoting() {
        return failedLogons >= DEMOTING;
    }

    /** When they are forgotten if no other follows. */
    public LogTime forgotten() {
        return latestFailure.plus(MEMORY);
    }
}
