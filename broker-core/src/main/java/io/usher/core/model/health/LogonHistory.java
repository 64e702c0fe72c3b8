package io.usher.core.model.health;

import io.usher.core.model.session.Fence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recent logons of a host. All lists have the oldest entry first.
 *
 * @param failures one for each user, at most {@value #MAX_FAILURES}
 * @param failedUsers who got no desktop since the latest success, at most {@value #MAX_FAILURES}
 * @param ejections since the latest success
 * @param durations from click to picture, at most {@value #MAX_DURATIONS}
 */
public record LogonHistory(
        List<FailedLogon> failures, List<String> failedUsers, int ejections, List<Duration> durations) {

    public static final LogonHistory NONE = new LogonHistory(List.of(), List.of(), 0, List.of());

    private static final int MAX_FAILURES = 16;
    private static final int MAX_DURATIONS = 9;

    public LogonHistory {
        failures = List.copyOf(failures);
        failedUsers = List.copyOf(failedUsers);
        durations = List.copyOf(durations);
    }

    /** The users who should get another host if there is one. */
    public List<String> avoidedBy() {
        return failures.stream()
                .filter(failure -> failure.outcome() != LogonOutcome.DENIED)
                .map(FailedLogon::user)
                .toList();
    }

    public boolean wasDenied(Fence fence) {
        return failures.stream()
                .anyMatch(failure -> failure.fence().equals(fence) && failure.outcome() == LogonOutcome.DENIED);
    }

    /** The median, which one user with a slow line does not move. */
    public Optional<Duration> typicalDuration() {
        return durations.stream().sorted().skip(durations.size() / 2).findFirst();
    }

    /** A gateway sees a denied logon as one without a desktop, and may report that before the host does. */
    LogonHistory failed(FailedLogon failure) {
        String user = failure.user();
        List<String> users = switch (failure.outcome()) {
            case NO_DESKTOP -> appended(failedUsersBut(user), user, MAX_FAILURES);
            case DENIED -> failedUsersBut(user);
            case SUCCEEDED, UNREACHABLE, NO_RESPONSE -> failedUsers;
        };
        return new LogonHistory(appended(failuresBut(user), failure, MAX_FAILURES), users, ejections, durations);
    }

    LogonHistory succeeded(String user) {
        return new LogonHistory(failuresBut(user), List.of(), 0, durations);
    }

    LogonHistory ejected() {
        return new LogonHistory(failures, failedUsers, ejections + 1, durations);
    }

    LogonHistory took(Duration duration) {
        return new LogonHistory(failures, failedUsers, ejections, appended(durations, duration, MAX_DURATIONS));
    }

    LogonHistory withoutFailures() {
        return new LogonHistory(List.of(), List.of(), 0, durations);
    }

    private List<FailedLogon> failuresBut(String user) {
        return failures.stream().filter(failure -> !failure.user().equals(user)).toList();
    }

    private List<String> failedUsersBut(String user) {
        return failedUsers.stream().filter(other -> !other.equals(user)).toList();
    }

    private static <T> List<T> appended(List<T> list, T entry, int limit) {
        return Stream.concat(list.stream().skip(Math.max(0, list.size() + 1 - limit)), Stream.of(entry))
                .toList();
    }
}
