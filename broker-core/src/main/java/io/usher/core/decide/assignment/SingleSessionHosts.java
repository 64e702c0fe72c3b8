package io.usher.core.decide.assignment;

import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.model.session.SessionState;
import io.usher.core.placement.Ranking;
import io.usher.core.placement.UserRanking;
import io.usher.core.state.BrokerView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The hosts that run only one session per user and have a live one of this user. They cannot take a second one in any
 * pool: their session host would connect the user to the first.
 */
final class SingleSessionHosts {

    private final BrokerView view;
    private final List<Session> sessions;

    SingleSessionHosts(BrokerView view, UserName user) {
        this.view = view;
        List<Session> own = view.sessionsOf(user);
        // Most users who log on have no session.
        sessions = own.isEmpty()
                ? own
                : own.stream()
                        .filter(session ->
                                hostOf(session).registration().capabilities().oneSessionPerUser())
                        .toList();
    }

    boolean contains(HostId host) {
        return sessions.stream().anyMatch(session -> session.host().equals(host));
    }

    /** The ranking of a pool's hosts with these labels, as it applies to the user. */
    Ranking ranking(PoolId pool, List<Label> labels) {
        Ranking all = view.ranking(pool, labels);
        return sessions.isEmpty()
                ? all
                : new UserRanking(all, sessions.stream().map(Session::host).toList(), Verdict.HAS_SESSION);
    }

    /** The session that the user gets when a new one is impossible: one that runs the resource, else the oldest. */
    Optional<Session> fallback(SessionRequest request, Resource resource) {
        if (sessions.isEmpty()) {
            return Optional.empty();
        }
        ExistingSession existing = new ExistingSession(view, resource);
        Optional<HostId> dedicated = new DedicatedHostSearch(view, request)
                .in(resource.settings().pools())
                .map(HostBinding::host);
        return sessions.stream()
                .filter(session ->
                        resource.settings().pools().contains(session.seat().pool()))
                .filter(session -> dedicated.map(session.host()::equals).orElseGet(() -> !hasOwner(session)))
                .filter(session -> admits(session) && existing.canServe(session))
                .min(Comparator.<Session, Boolean>comparing(session -> session.state() == SessionState.LOST)
                        .thenComparing(session -> !session.hasOpened(resource.id()))
                        .thenComparing(Session::id));
    }

    private boolean admits(Session session) {
        Host host = hostOf(session);
        return !session.isLoggingOff() && host.isUp() && host.settings().logonControl() != LogonControl.DISABLED;
    }

    private boolean hasOwner(Session session) {
        return view.bindings()
                .find(session.host())
                .filter(binding -> binding.owner().ownerMode()
                        == view.pool(session.seat().pool())
                                .orElseThrow()
                                .settings()
                                .dedication()
                                .dedicated())
                .isPresent();
    }

    private Host hostOf(Session session) {
        return view.host(session.host()).orElseThrow();
    }
}
