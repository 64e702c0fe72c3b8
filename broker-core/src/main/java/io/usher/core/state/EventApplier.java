package io.usher.core.state;

import io.usher.core.event.CredentialChanged;
import io.usher.core.event.Event;
import io.usher.core.event.Event.ActionChanged;
import io.usher.core.event.Event.BindingChanged;
import io.usher.core.event.Event.BindingRemoved;
import io.usher.core.event.Event.BrokerChanged;
import io.usher.core.event.Event.CursorMoved;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.FolderChanged;
import io.usher.core.event.Event.FolderDeleted;
import io.usher.core.event.Event.GatewayEvent;
import io.usher.core.event.Event.GroupsForgotten;
import io.usher.core.event.Event.GroupsLearned;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.HostRemoved;
import io.usher.core.event.Event.NotificationChanged;
import io.usher.core.event.Event.NotificationRuleChanged;
import io.usher.core.event.Event.NotificationRuleDeleted;
import io.usher.core.event.Event.PoolChanged;
import io.usher.core.event.Event.PoolDeleted;
import io.usher.core.event.Event.QueueEntryChanged;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.event.Event.ResourceChanged;
import io.usher.core.event.Event.ResourceDeleted;
import io.usher.core.event.Event.ScalingAdvised;
import io.usher.core.event.Event.ScalingEased;
import io.usher.core.event.Event.ScalingWatched;
import io.usher.core.event.Event.ScheduleChanged;
import io.usher.core.event.Event.ScheduleDeleted;
import io.usher.core.event.Event.SeatCostLearned;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.Event.SignInEvent;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.event.Event.SiteChanged;
import io.usher.core.event.EventHandler;
import io.usher.core.event.RenewalConfirmed;
import io.usher.core.event.RotationChanged;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.pool.HourlyUse.Occupancy;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import java.util.List;
import java.util.Optional;

/** The only writer of the domain's tables: writes events, and never refuses one. */
final class EventApplier implements EventHandler {

    private final State state;

    EventApplier(State state) {
        this.state = state;
    }

    void apply(Event event) {
        event.accept(this);
    }

    @Override
    public void handle(SiteChanged event) {
        HostPolicy before = state.siteSettings().hosts();
        FeatureLevel levelBefore = state.featureLevel();
        state.putSite(event.site());
        HostPolicy siteHosts = event.site().settings().hosts();
        FeatureLevel level = event.site().featureLevel();
        if (!siteHosts.equals(before) || !level.equals(levelBefore)) {
            state.pools.values().forEach(pool -> state.rankings.poolChanged(pool, siteHosts, level));
            state.pools.keySet().forEach(this::recount);
        }
        // Would read every session while all callers wait.
        if (!siteHosts.timeouts().equals(before.timeouts()) || !level.equals(levelBefore)) {
            state.timeLogOffs(state.sessions.all());
        }
    }

    @Override
    public void handle(BrokerChanged event) {
        state.brokers.put(event.broker().id(), event.broker());
    }

    @Override
    public void handle(PoolChanged event) {
        SessionTimeouts timeouts = event.pool().settings().hosts().timeouts();
        Optional<Pool> before = Optional.ofNullable(state.pools.put(event.pool().id(), event.pool()));
        state.bindings.poolChanged(event.pool().id());
        state.rankings.poolChanged(event.pool(), state.siteSettings().hosts(), state.featureLevel());
        recount(event.pool().id());
        if (before.filter(pool -> pool.settings().hosts().timeouts().equals(timeouts))
                .isEmpty()) {
            state.hosts.of(event.pool().id()).forEach(host -> state.timeLogOffs(state.sessions.on(host.id())));
        }
    }

    /** Counts the sessions and seats of a pool anew, since settings decide the seats of its hosts. */
    void recount(PoolId pool) {
        Occupancy counted = Occupancy.NONE;
        for (Host host : state.hosts.of(pool)) {
            counted = counted.plus(state.seats(host.id()).taken(), seatsOf(host));
        }
        state.usage.set(pool, counted);
    }

    private long seatsOf(Host host) {
        return host.isUp() ? SeatUse.of(state, host).seats() : 0;
    }

    @Override
    public void handle(SeatCostLearned event) {
        state.pools.put(event.pool().id(), event.pool());
        state.rankings.poolChanged(event.pool(), state.siteSettings().hosts(), state.featureLevel());
    }

    @Override
    public void handle(Event.RoleGranted event) {
        state.security.putRoles(state.roles().with(event.grant()));
    }

    @Override
    public void handle(Event.RoleRevoked event) {
        state.security.putRoles(state.roles().without(event.grant()));
    }

    @Override
    public void handle(CredentialChanged event) {
        state.security.putRoles(state.roles().withCredential(event.id(), event.credential()));
    }

    @Override
    public void handle(Event.CertificatesRevoked event) {
        state.security.revoke(event.holder(), state.featureLevel());
    }

    @Override
    public void handle(Event.EnrollmentChanged event) {
        state.security.enrollments.put(event.enrollment());
    }

    @Override
    public void handle(Event.EnrollmentForgotten event) {
        state.security.enrollments.remove(event.enrollment());
    }

    @Override
    public void handle(RotationChanged event) {
        state.security.rotations.put(event.rotation());
    }

    @Override
    public void handle(RenewalConfirmed event) {
        state.security.rotations.add(event.key());
    }

    @Override
    public void handle(Event.JoinTokenChanged event) {
        state.security.put(event.token());
    }

    @Override
    public void handle(Event.JoinTokenRemoved event) {
        state.security.removeJoinToken(event.token());
    }

    @Override
    public void handle(Event.SignInCreated event) {
        state.security.put(event.signIn());
    }

    @Override
    public void handle(SignInEvent event) {
        state.security.apply(event);
    }

    @Override
    public void handle(SignInRemoved event) {
        state.security.removeSignIn(event.signIn());
    }

    @Override
    public void handle(Event.SecondFactorsChanged event) {
        state.security.factors.put(event.factors());
    }

    @Override
    public void handle(Event.SignInFactorChanged event) {
        state.security.factors.put(event.progress());
    }

    @Override
    public void handle(GroupsLearned event) {
        state.security.knownGroups.put(event.known());
    }

    @Override
    public void handle(GroupsForgotten event) {
        state.security.knownGroups.remove(event.known());
    }

    @Override
    public void handle(GatewayEvent event) {
        state.gateways.apply(event);
    }

    @Override
    public void handle(PoolDeleted event) {
        state.pools.remove(event.pool());
        state.bindings.poolDeleted(event.pool());
        state.cursors.remove(event.pool());
        state.scalings.remove(event.pool());
        state.rankings.poolDeleted(event.pool());
        state.usage.remove(event.pool());
    }

    @Override
    public void handle(ResourceChanged event) {
        ResourceId id = event.resource().id();
        state.waiting.resourceChanged(
                id, state.poolsOf(id), event.resource().settings().pools());
        Optional<Resource> before = state.put(event.resource());
        // A former rule of that id may have been of another kind.
        if (before.filter(resource -> resource.kind() == event.resource().kind())
                .isEmpty()) {
            state.timeLogOffs(state.sessions.of(id));
        }
    }

    @Override
    public void handle(ResourceDeleted event) {
        state.remove(event.resource());
        state.timeLogOffs(state.sessions.of(event.resource()));
    }

    @Override
    public void handle(FolderChanged event) {
        state.put(event.folder());
    }

    @Override
    public void handle(FolderDeleted event) {
        state.remove(event.folder());
    }

    @Override
    public void handle(HostChanged event) {
        Optional<Host> before = state.hosts.find(event.host().id());
        state.hosts.put(event.host());
        state.usage.add(
                event.host().pool(),
                0,
                seatsOf(event.host()) - before.map(this::seatsOf).orElse(0L));
        state.rankings.hostChanged(event.host());
        if (!before.map(EventApplier::timeouts).equals(Optional.of(timeouts(event.host())))) {
            state.timeLogOffs(state.sessions.on(event.host().id()));
        }
    }

    private static SessionTimeouts timeouts(Host host) {
        return host.settings().policy().timeouts();
    }

    @Override
    public void handle(HostRemoved event) {
        state.hosts.find(event.host()).ifPresent(host -> {
            state.usage.add(host.pool(), 0, -seatsOf(host));
            state.hosts.remove(host.id());
            state.rankings.hostRemoved(host);
        });
    }

    @Override
    public void handle(SessionChanged event) {
        Session session = event.session();
        if (session.state() == SessionState.ENDED) {
            end(session);
        } else if (state.sessions.put(session)) {
            requireLegalBeginning(session);
            count(session, 1);
        }
        state.timeLogOffs(List.of(session));
        state.rankings.seatsChanged(session.host());
    }

    private void end(Session session) {
        if (state.ended.put(session)) {
            state.sessions.remove(session);
            count(session, -1);
        }
        state.bindings.used(session.host(), session.status().since());
    }

    private void count(Session session, int change) {
        state.usage.add(state.host(session.host()).orElseThrow().pool(), change, 0);
    }

    /** Refuses a beginning that the table of transitions forbids; the table of sessions checks existing ones. */
    private void requireLegalBeginning(Session session) {
        if (!session.state().mayBegin() || state.ended.find(session.id()).isPresent()) {
            throw new Fault("session " + session.id() + " must not begin as " + session.state());
        }
    }

    @Override
    public void handle(ActionChanged event) {
        state.actions.put(event.action());
    }

    @Override
    public void handle(BindingChanged event) {
        state.bindings.put(event.binding());
        state.rankings.seatsChanged(event.binding().host());
    }

    @Override
    public void handle(BindingRemoved event) {
        state.bindings.remove(event.host());
        state.rankings.seatsChanged(event.host());
    }

    @Override
    public void handle(CursorMoved event) {
        state.cursors.put(event.pool(), event.host());
    }

    @Override
    public void handle(ScalingWatched event) {
        state.scalings.put(event.scaling().pool(), event.scaling());
    }

    @Override
    public void handle(ScalingEased event) {
        state.scalings.remove(event.pool());
    }

    @Override
    public void handle(ScalingAdvised event) {
        state.advice.add(event.advice());
        if (state.advice.size() > Limits.SCALING_ADVICE) {
            state.advice.remove();
        }
    }

    @Override
    public void handle(ScheduleChanged event) {
        state.schedules.put(event.schedule().id(), event.schedule());
    }

    @Override
    public void handle(ScheduleDeleted event) {
        state.schedules.remove(event.schedule());
    }

    @Override
    public void handle(NotificationRuleChanged event) {
        state.notifications.put(event.rule());
    }

    @Override
    public void handle(NotificationRuleDeleted event) {
        state.notifications.remove(event.rule());
    }

    @Override
    public void handle(NotificationChanged event) {
        state.notifications.put(event.notification());
    }

    @Override
    public void handle(QueueEntryChanged event) {
        state.waiting.put(event.entry(), state.poolsOf(event.entry().resource()));
    }

    @Override
    public void handle(QueueLeft event) {
        QueueEntry entry = event.entry();
        state.waiting.end(
                new EndedWait(entry.id(), entry.sessionRequest(), event.time(), event.outcome()),
                state.poolsOf(entry.resource()));
    }

    @Override
    public void handle(DecisionRecorded event) {
        state.decisions.put(event.decision(), state.featureLevel());
    }
}
