package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.history.NaivePlacement.Found;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Verdict;
import io.usher.core.state.StateImage;
import java.util.List;
import java.util.Set;

/** The effect of health on placement as the manual describes it, on the image alone. */
final class NaiveHealth {

    private static final Set<HealthCause> NOT_RUNNING =
            Set.of(HealthCause.RDP_SERVER_DOWN, HealthCause.SESSION_MANAGER_DOWN);

    private NaiveHealth() {}

    static boolean isClosed(StateImage image, Host host, boolean isForOwner) {
        List<HealthProblem> problems = host.health().problems();
        return problems.stream().anyMatch(problem -> NOT_RUNNING.contains(problem.cause()))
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
        boolean canStart = Recount.pool(image, pool).settings().powerPolicy().autoscale()
                && enabled.stream()
                        .anyMatch(host -> host.isHealthy()
                                && !Set.of(PowerState.ON, PowerState.FAILED).contains(host.powerState()));
        return 2 * unhealthy > running && (unhealthy >= 3 || !canStart);
    }

    /** The suitable hosts of a pool, without those that have failed the user if any pool has another one. */
    static List<Found> offered(StateImage image, PoolId pool, Resource resource, AssignSession command) {
        UserName user = command.user();
        List<Found> suitable = NaiveLabels.suitable(image, pool, resource, user);
        if (suitable.stream().noneMatch(found -> hasFailed(image, found, user))
                || !hasOther(image, resource, command)) {
            return suitable;
        }
        List<Found> judged = suitable.stream()
                .map(found ->
                        hasFailed(image, found, user) ? new Found(found.host(), Verdict.FAILED_FOR_USER, 0) : found)
                .toList();
        return NaiveLaunches.forUser(image, user, judged);
    }

    private static boolean hasOther(StateImage image, Resource resource, AssignSession command) {
        NaiveLimits limits = new NaiveLimits(image, command.user(), resource);
        return resource.settings().pools().stream()
                .filter(pool -> !limits.userIsKeptFrom(pool) && !NaiveQueue.isAwaited(image, pool, command))
                .flatMap(pool -> NaiveLabels.suitable(image, pool, resource, command.user()).stream())
                .anyMatch(found -> found.mayTakeTheSession() && !hasFailed(image, found, command.user()));
    }

    private static boolean hasFailed(StateImage image, Found found, UserName user) {
        return found.mayTakeTheSession()
                && Transition.host(image, found.host()).orElseThrow().health().logons().failures().stream()
                        .anyMatch(failure ->
                                failure.user().equals(user.value()) && failure.outcome() != LogonOutcome.DENIED);
    }
}
