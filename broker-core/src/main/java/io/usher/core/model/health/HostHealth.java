package io.usher.core.model.health;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The health of a host, and its transitions. A host is unhealthy while a check fails or while it is ejected for failed
 * logons. It then recovers with one new session, and two more for each that succeeds.
 *
 * @param since when the state began
 * @param until when an ejection or a recovery ends, or when a healthy host's failed logons are forgotten
 * @param problems not empty exactly if it is unhealthy
 * @param seatLimit seats that may be taken while it recovers; beyond them it is ranked last
 */
public record HostHealth(
        HealthState state,
        LogTime since,
        Optional<LogTime> until,
        List<HealthProblem> problems,
        int seatLimit,
        LogonHistory logons,
        @AddedLater(level = 7) HostFindings findings) {

    /** Of a host about which nothing has been reported. */
    public static final HostHealth INITIAL = new HostHealth(
            HealthState.HEALTHY, LogTime.ZERO, Optional.empty(), List.of(), 0, LogonHistory.NONE, HostFindings.NONE);

    /** One user may have a broken profile, or fail on purpose. */
    private static final int EJECTING_USERS = 3;

    private static final Duration FIRST_EJECTION = Duration.ofSeconds(30);
    private static final int MAX_DOUBLINGS = 4;
    private static final Duration RECOVERY = Duration.ofMinutes(2);
    private static final Duration FAILURE_MEMORY = Duration.ofMinutes(30);

    public HostHealth {
        problems = List.copyOf(problems);
    }

    public boolean isEjected() {
        return problems.stream().anyMatch(problem -> problem.cause().isEjection());
    }

    /** Whether a logon might succeed despite the problems. */
    public boolean isWorthTrying() {
        return problems.stream().noneMatch(problem -> problem.cause().isConclusive());
    }

    /** Whether it is unhealthy, or was ejected and nothing has shown since that it works. */
    public boolean needsAttention() {
        return state == HealthState.UNHEALTHY || (state == HealthState.RECOVERING && logons.ejections() > 0);
    }

    /** Whether it is unhealthy, or a logon has failed in a way that may recur and none has succeeded since. */
    public boolean isSuspect() {
        return state == HealthState.UNHEALTHY
                || logons.ejections() > 0
                || !logons.failedUsers().isEmpty();
    }

    /**
     * Applies the results of the agent's checks. A failed check replaces an ejection, because it explains the failed
     * logons and also shows when they are over.
     *
     * @param taken seats of the host
     */
    public HostHealth checked(List<HealthProblem> failing, int taken, LogTime now) {
        if (!failing.isEmpty()) {
            LogTime began = state == HealthState.UNHEALTHY ? since : now;
            return new HostHealth(HealthState.UNHEALTHY, began, Optional.empty(), failing, 0, logons, findings);
        }
        return state == HealthState.UNHEALTHY && !isEjected()
                ? with(logons.withoutFailures()).recovering(taken, now)
                : this;
    }

    /**
     * Applies a failed logon.
     *
     * @param detail what a gateway observed at a host that it cannot reach
     */
    public HostHealth failed(FailedLogon failure, String detail, LogTime now) {
        if (logons.wasDenied(failure.fence())) {
            return this;
        }
        LogonHistory after = logons.failed(failure);
        if (state == HealthState.UNHEALTHY) {
            return with(after);
        }
        if (failure.outcome() == LogonOutcome.UNREACHABLE) {
            return with(after).ejected(new HealthProblem(HealthCause.UNREACHABLE, detail), now);
        }
        boolean isAnotherUser = failure.outcome() == LogonOutcome.NO_DESKTOP
                && !logons.failedUsers().contains(failure.user());
        if (isAnotherUser && after.failedUsers().size() >= EJECTING_USERS) {
            String users = after.failedUsers().size() + " users in a row got no desktop";
            return with(after).ejected(new HealthProblem(HealthCause.LOGONS_FAILING, users), now);
        }
        return state == HealthState.HEALTHY ? with(after).healthy(since, now) : with(after);
    }

    /** A success during an ejection, as in a pool that fails open, shows that desktops start again. */
    public HostHealth succeeded(String user, int taken, LogTime now) {
        LogonHistory after = logons.succeeded(user);
        if (state == HealthState.RECOVERING) {
            return new HostHealth(state, since, until, problems, seatLimit + 2, after, findings);
        }
        boolean isDisproved = problems.stream().anyMatch(problem -> problem.cause() == HealthCause.LOGONS_FAILING);
        return isDisproved ? with(after).recovering(taken, now) : with(after);
    }

    public HostHealth with(HostFindings newFindings) {
        return new HostHealth(state, since, until, problems, seatLimit, logons, newFindings);
    }

    public HostHealth took(Duration logon) {
        return with(logons.took(logon));
    }

    /** A new agent ends an ejection: the host may have been unreachable only because the old one was gone. */
    public HostHealth restarted(int taken, LogTime now) {
        HostHealth cleared = with(logons.withoutFailures());
        return isEjected() ? cleared.recovering(taken, now) : cleared;
    }

    /** The health once {@link #until} has come. */
    public HostHealth expired(int taken, LogTime now) {
        return switch (state) {
            case UNHEALTHY -> recovering(taken, now);
            case RECOVERING -> healthy(now, now);
            case HEALTHY -> with(logons.withoutFailures()).healthy(since, now);
        };
    }

    private HostHealth ejected(HealthProblem problem, LogTime now) {
        Duration period = FIRST_EJECTION.multipliedBy(1L << Math.min(logons.ejections(), MAX_DOUBLINGS));
        return new HostHealth(
                HealthState.UNHEALTHY,
                now,
                Optional.of(now.plus(period)),
                List.of(problem),
                0,
                logons.ejected(),
                findings);
    }

    private HostHealth recovering(int taken, LogTime now) {
        return new HostHealth(
                HealthState.RECOVERING, now, Optional.of(now.plus(RECOVERY)), List.of(), taken + 1, logons, findings);
    }

    private HostHealth healthy(LogTime began, LogTime now) {
        Optional<LogTime> forgotten =
                logons.failures().isEmpty() ? Optional.empty() : Optional.of(now.plus(FAILURE_MEMORY));
        return new HostHealth(HealthState.HEALTHY, began, forgotten, List.of(), 0, logons, findings);
    }

    private HostHealth with(LogonHistory newLogons) {
        return new HostHealth(state, since, until, problems, seatLimit, newLogons, findings);
    }
}
