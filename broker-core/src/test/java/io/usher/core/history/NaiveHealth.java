package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.history.NaivePlacement.Found;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.LogonHistory;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.core.state.StateImage;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The effect of health on placement as the manual describes it, on the image alone. */
final class NaiveHealth {

    private static final Set<HealthCause> ALWAYS_CLOSED = Set.of(
            HealthCause.RDP_SERVER_DOWN,
            HealthCause.SESSION_MANAGER_DOWN,
            HealthCause.NOT_SET_UP,
            HealthCause.NOT_MOUNTED,
            HealthCause.LOCAL_HOMES,
            HealthCause.UNTRUSTED_IDENTITY);

    private NaiveHealth() {}

    static boolean isClosed(StateImage image, Host host, boolean isForOwner) {
        List<HealthProblem> problems = host.health().problems();
        return problems.stream().anyMatch(problem -> ALWAYS_CLOSED.contains(problem.cause()))
                || (!problems.isEmpty() && !isForOwner && !failsOpen(image, host.pool()));
    }

    static boolean isLastResort(StateImage image, Host host) {
        return switch (host.health().state()) {
            case HEALTHY -> false;
            case UNHEALTHY -> true;
            case RECOVERING -> Recount.taken(image, host.id()) >= host.health().seatLimit();
        };
    }

    private static boolean failsOpen(StateImage image, PoolId pool) {
        List<Host> enabled = Recount.hosts(image, pool).stream()
                .filter(host -> host.settings().logonControl() == LogonControl.ENABLED)
                .toList();
        long running = enabled.stream().filter(Host::isReady).count();
        long unhealthy = enabled.stream()
                .filter(host -> host.isReady() && !host.isHealthy())
                .count();
        boolean canStart = Recount.pool(image, pool).settings().powerPolicy().isAutomatic()
                && enabled.stream()
                        .anyMatch(host -> host.isHealthy()
                                && !Set.of(PowerState.ON, PowerState.FAILED).contains(host.powerState()));
        return 2 * unhealthy > running && (unhealthy >= 3 || !canStart);
    }

    /**
     * The suitable hosts of a pool, without the suspect ones for a user who has had a failure, or at least without
     * those that have failed the user, if any pool has another one.
     */
    static List<Found> offered(StateImage image, PoolId pool, Resource resource, AssignSession command) {
        UserName user = command.user();
        List<Found> suitable = NaiveLabels.suitable(image, pool, resource, user);
        if (image.hosts().stream().noneMatch(host -> hasFailed(host, user))) {
            return suitable;
        }
        Predicate<Host> failed = host -> hasFailed(host, user);
        for (Predicate<Host> rule : List.of(failed.or(NaiveHealth::isSuspect), failed)) {
            Predicate<Found> isAvoided =
                    found -> rule.test(Transition.host(image, found.host()).orElseThrow());
            if (!available(image, resource, command).allMatch(isAvoided)) {
                List<Found> judged = suitable.stream()
                        .map(found -> found.mayTakeTheSession() && isAvoided.test(found)
                                ? new Found(found.host(), Verdict.FAILED_FOR_USER, 0)
                                : found)
                        .toList();
                return judged.equals(suitable) ? suitable : NaiveLaunches.forUser(image, user, judged);
            }
        }
        return suitable;
    }

    private static Stream<Found> available(StateImage image, Resource resource, AssignSession command) {
        NaiveLimits limits = new NaiveLimits(image, command.user(), resource);
        return resource.settings().pools().stream()
                .filter(pool -> !limits.userIsKeptFrom(pool) && !NaiveQueue.isAwaited(image, pool, command))
                .flatMap(pool -> NaiveLabels.suitable(image, pool, resource, command.user()).stream())
                .filter(Found::mayTakeTheSession);
    }

    private static boolean isSuspect(Host host) {
        LogonHistory logons = host.health().logons();
        return host.health().problems().size()
                        + logons.ejections()
                        + logons.failedUsers().size()
                > 0;
    }

    private static boolean hasFailed(Host host, UserName user) {
        return host.health().logons().failures().stream()
                .anyMatch(failure -> failure.user().equals(user.value()) && failure.outcome() != LogonOutcome.DENIED);
    }
}
