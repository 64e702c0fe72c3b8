package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.command.ReportInventory;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Processes the failed arrivals that a host reports because its session host does not answer. The host names the
 * assignments by fence, and accepts their tickets no more: so the users are free to go elsewhere at once. A host whose
 * agent reports no health is ranked last. At feature level 1 such reports have no effect.
 */
final class FailedArrivals {

    private final BrokerView view;
    private final CommandContext context;

    FailedArrivals(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /**
     * Adds the resulting events.
     *
     * @param present the sessions of the host after the rest of the inventory
     * @return those of them that end by this
     */
    List<SessionId> settle(ReportInventory command, SortedMap<SessionId, Session> present, List<Event> events) {
        Set<LogPosition> failed = command.reports().stream()
                .filter(report -> report.failure().isPresent())
                .map(report -> report.action().requested())
                .collect(Collectors.toCollection(TreeSet::new));
        if (failed.isEmpty() || !view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            return List.of();
        }
        // A session whose user was admitted and found no desktop has ended, since the inventory does not list it.
        List<Session> named = view.sessionsOn(command.host()).stream()
                .filter(session -> isNamed(session, failed))
                .toList();
        if (named.isEmpty()) {
            return List.of();
        }
        if (command.health().isEmpty()) {
            Host host = view.host(command.host()).orElseThrow().withEpoch(command.epoch());
            LogonFailures failures = host.status().failures().plus(LogonFailures.DEMOTING, context.now());
            events.add(new HostChanged(host.with(failures), HostChange.LOGONS_FAILED));
        }
        List<Session> over = named.stream()
                .filter(session -> session.state() == SessionState.PENDING && session.isAwaited())
                .filter(session -> !session.isLoggingOff() && session.equals(present.get(session.id())))
                .toList();
        over.stream().map(this::ended).forEach(events::add);
        events.addAll(new BindingDecider(view, context).release(over));
        return over.stream().map(Session::id).toList();
    }

    private Event ended(Session session) {
        SessionStatus status = session.status().ended(EndReason.ENDED_ON_REQUEST, context.now());
        return new SessionChanged(session.with(status, context.position()), SessionChange.ENDED);
    }

    /** An adopted session has no assignment. */
    private static boolean isNamed(Session session, Set<LogPosition> fences) {
        Grant grant = session.grant();
        return grant.request().isPresent() && fences.contains(grant.fence().position());
    }
}
