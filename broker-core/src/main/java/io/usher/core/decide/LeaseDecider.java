package io.usher.core.decide;

import io.usher.core.command.Answer.LeasesExpired;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ExpireLeases;
import io.usher.core.decide.common.ChangedHosts;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.health.HealthDecider;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Rules of expiry. Before feature level 3 a lease that ends without an arrival is a failed logon of its host: after
 * several in a row the host is ranked last, until a user arrives or long enough after the latest one. It is never
 * excluded: where no other host has a seat, it is tried again. A session that has been unattended for too long is
 * logged off by its host, as administrators have set it.
 */
final class LeaseDecider {

    static final CommandTable<LeaseDecider> COMMANDS =
            CommandTable.of(LeaseDecider::new).on(ExpireLeases.class, LeaseDecider::expire);

    private final BrokerView view;
    private final CommandContext context;

    LeaseDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling expire(ExpireLeases command) {
        List<Session> due = view.dueSessions(context.now(), command.limit());
        List<Event> events = new ArrayList<>();
        SortedMap<HostId, Integer> failures = new TreeMap<>();
        Optional<SessionStatus> latest = Optional.empty();
        for (Session session : due) {
            SessionStatus ended = session.status().ended(EndReason.LEASE_EXPIRED, context.now());
            // Sessions that were granted together mostly end together, and may share this status, too.
            latest = latest.filter(ended::equals).or(() -> Optional.of(ended));
            events.add(new SessionChanged(session.with(latest.orElseThrow(), context.position()), SessionChange.ENDED));
            if (isFailedLogon(session)) {
                failures.merge(session.host(), 1, Integer::sum);
            }
        }
        for (Host host : view.hostsToForgive(context.now(), command.limit())) {
            if (!failures.containsKey(host.id())) {
                events.add(new HostChanged(host.with(LogonFailures.NONE), HostChange.LOGONS_RECOVERED));
            }
        }
        failures.forEach((id, count) -> events.add(failed(view.host(id).orElseThrow(), count)));
        for (Host host : view.hostsWithExpiredHealth(context.now(), command.limit())) {
            new HealthDecider(view, context)
                    .expired(ChangedHosts.after(host, events))
                    .ifPresent(events::add);
        }
        List<Event> logOffs = logOffs(command.limit());
        events.addAll(logOffs);
        List<Action> late = view.dueActions(context.now(), command.limit());
        // A session that was ordered to log off just now keeps that order.
        late.forEach(action -> new ActionCancellation(view, context, events).timedOut(action));
        BindingDecider bindings = new BindingDecider(view, context);
        events.addAll(bindings.expire(command.limit()));
        events.addAll(bindings.release(due));
        releaseReservations(command.limit(), events);
        return new Ruling(new LeasesExpired(due.size(), logOffs.size(), late.size()), events);
    }

    /**
     * Whether the end of the lease counts against the host. From level 3 on it never does: an unused ticket proves
     * nothing about the host, which reports failed logons itself ({@link FailedArrivals}).
     */
    private boolean isFailedLogon(Session session) {
        // A session that an administrator logged off was not refused by the host, nor was a prelaunched one that its
        // user never opened.
        return !view.featureLevel().covers(FeatureLevel.HARMLESS_UNUSED_TICKETS)
                && !session.isLoggingOff()
                && !session.isPrelaunched()
                && isOfPresentAgent(session);
    }

    /** A ticket for an agent that has restarted since is refused, which proves nothing about the host. */
    private boolean isOfPresentAgent(Session session) {
        return !view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                || session.grant()
                        .incarnation()
                        .equals(view.host(session.host()).orElseThrow().incarnation());
    }

    /** Frees the resources of unused tickets. Comes last, since it builds on the other changes to the sessions. */
    private void releaseReservations(int limit, List<Event> events) {
        List<Session> due = view.dueReservations(context.now(), limit);
        if (due.isEmpty()) {
            return;
        }
        SortedMap<SessionId, Session> changed = new TreeMap<>();
        for (Event event : events) {
            if (event instanceof SessionChanged change) {
                changed.put(change.session().id(), change.session());
            }
        }
        for (Session before : due) {
            Session session = changed.getOrDefault(before.id(), before);
            if (session.state() != SessionState.ENDED) {
                TrackedLaunches left = TrackedLaunches.of(session).released(context.now());
                events.add(new SessionChanged(session.with(left, context.position()), SessionChange.RELEASED));
            }
        }
    }

    /** Each order has its own name, so that one that the host cannot execute does not affect the others. */
    private List<Event> logOffs(int limit) {
        if (!view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            return view.dueLogOffs(context.now(), limit).stream()
                    .flatMap(session -> SessionDecider.logOff(session, context).stream())
                    .toList();
        }
        List<Event> orders = new ArrayList<>();
        for (Session session : view.dueLogOffs(context.now(), Math.min(limit, LogPosition.MAX_COMMANDS))) {
            LogPosition name = context.position().derived(orders.size() + 1);
            SessionDecider.end(session, new SessionAction(ActionKind.LOG_OFF, name), context)
                    .ifPresent(orders::add);
        }
        return List.copyOf(orders);
    }

    private Event failed(Host host, int count) {
        LogonFailures after = host.status().failures().plus(count, context.now());
        return new HostChanged(host.with(after), HostChange.LOGONS_FAILED);
    }
}
