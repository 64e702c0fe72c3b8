package io.usher.core.decide.assignment;

import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Refusals;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.BindingChanged;
import io.usher.core.event.Event.CursorMoved;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.LabelPolicy;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.LaunchIntent;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Seat;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionParts;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.SessionSubject;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Assigns a new session: limits first, then a host, or a place in the queue. Where that fails, the user may get their
 * session on a host that runs only one per user.
 */
final class NewSession {

    private final BrokerView view;
    private final CommandContext context;
    private final AssignmentAnswer answer;
    private final NewGrant grants;

    NewSession(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
        answer = new AssignmentAnswer(view, context);
        grants = new NewGrant(view, context);
    }

    Ruling place(AssignSession command, Resource resource, Access access) {
        Optional<HostId> lost = new ExistingSession(view, resource).outOfSight(command);
        if (lost.isPresent()) {
            return Ruling.refuse(RefusalReason.HOST_IS_LOST, "host", lost.get());
        }
        if (view.sessions().size() >= Limits.SESSIONS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "sessions", "bound", Limits.SESSIONS);
        }
        boolean isAnyPoolDedicated = view.bindings().isAnyPoolDedicated();
        if (isAnyPoolDedicated
                && new DedicatedHostSearch(view, command.sessionRequest())
                        .isNameMissing(resource.settings().pools())) {
            return Ruling.refuse(RefusalReason.CLIENT_NAME_MISSING, "resource", resource.id());
        }
        SingleSessionHosts hosts = new SingleSessionHosts(view, command.user());
        Ruling placed = placeWithinLimits(command, resource, access, hosts);
        if (placed.reply() instanceof Granted) {
            return placed;
        }
        return hosts.fallback(command.sessionRequest(), resource)
                .map(session -> new Reconnect(view, context).enter(command, session, resource, access))
                .orElse(placed);
    }

    private Ruling placeWithinLimits(
            AssignSession command, Resource resource, Access access, SingleSessionHosts hosts) {
        UsageLimits limits = new UsageLimits(view, command.user(), resource);
        List<LimitFinding> everywhere = limits.everywhere();
        for (LimitFinding finding : everywhere) {
            if (finding.policy().refuses()) {
                return answer.overLimit(command, everywhere, finding, access);
            }
        }
        PoolSearch search = search(command, resource, limits, hosts);
        List<LimitFinding> reached = new ArrayList<>(everywhere);
        reached.addAll(search.reached());
        if (search.isKeptOut()) {
            return answer.overLimit(command, reached, search.kept().get(0), access);
        }
        Decision decision = decided(command, resource, search, reached, access);
        return search.chosen()
                .map(host -> settle(command, resource, host, decision))
                .orElseGet(() -> withoutHost(command, resource, decision));
    }

    private Decision decided(
            AssignSession command, Resource resource, PoolSearch search, List<LimitFinding> reached, Access access) {
        return new Decision(
                context.position(),
                context.now(),
                command.user(),
                // The instance from the table, so that thousands of decisions share it.
                resource.id(),
                ruleOf(command, search),
                search.method(),
                search.chosen().map(Host::id),
                search.candidates(),
                search.counts(),
                reached,
                search.pools(),
                access.findings(),
                search.labels(),
                Optional.empty());
    }

    private PoolSearch search(AssignSession command, Resource resource, UsageLimits limits, SingleSessionHosts hosts) {
        List<PoolId> pools = resource.settings().pools();
        // Checking one flag skips this work at sites without dedicated pools.
        Optional<HostBinding> own = view.bindings().isAnyPoolDedicated()
                ? new DedicatedHostSearch(view, command.sessionRequest()).in(pools)
                : Optional.empty();
        return own.map(binding -> new DedicatedHostSearch(view, command.sessionRequest())
                        .search(binding, limits, resource.settings().labels().requiredLabels()))
                .orElseGet(() -> PoolSearch.through(
                        view,
                        pools,
                        limits,
                        new PoolSearch.Asker(
                                placeOf(command),
                                labelSets(command, resource),
                                hosts,
                                view.hostsAvoidedBy(command.user()))));
    }

    /** Labels that the host should carry; empty for any host, as for most resources. */
    private List<List<Label>> labelSets(AssignSession command, Resource resource) {
        LabelPolicy policy = resource.settings().labels();
        if (policy.isNone()) {
            return List.of();
        }
        return policy.labelSets(
                policy.preferClientZone()
                        ? view.siteSettings().zoneOf(command.client().address())
                        : Optional.empty());
    }

    private Ruling withoutHost(AssignSession command, Resource resource, Decision decision) {
        if (decision.rule() == DecisionRule.BOUND_HOST_UNAVAILABLE) {
            return unavailable(decision);
        }
        return command.mayWait().isPresent()
                ? new QueueAdmission(view, context).enter(command, resource, decision)
                : noSeat(decision);
    }

    private Ruling unavailable(Decision decision) {
        CandidateVerdict own = decision.candidates().get(0);
        Refusal refusal = Refusal.of(
                RefusalReason.BOUND_HOST_UNAVAILABLE,
                "resource",
                decision.resource(),
                "host",
                own.host(),
                "owner",
                view.bindings().find(own.host()).orElseThrow().owner(),
                "found",
                own.verdict(),
                "decision",
                decision.position());
        return new Ruling(refusal, List.of(new DecisionRecorded(decision)));
    }

    private DecisionRule ruleOf(AssignSession command, PoolSearch search) {
        if (search.isOfOwnHost()
                && !(command.mayWait().isPresent()
                        && isWaking(search.candidates().get(0)))) {
            return search.chosen().isPresent() ? DecisionRule.DEDICATED : DecisionRule.BOUND_HOST_UNAVAILABLE;
        }
        if (search.chosen().isPresent()) {
            return DecisionRule.PLACED;
        }
        return command.mayWait().isPresent() ? DecisionRule.QUEUED : DecisionRule.NO_SEAT;
    }

    /** Whether the user's own host lacks only power. */
    private boolean isWaking(CandidateVerdict own) {
        return own.verdict().isOfPower()
                && view.host(own.host())
                        .filter(host -> host.power().isPresent())
                        .filter(host -> host.settings().logonControl() == LogonControl.ENABLED)
                        .isPresent();
    }

    /** The place where the user waits for the resource. */
    private Optional<QueueEntry> placeOf(AssignSession command) {
        return QueueAdmission.placeOf(view, command.user(), command.resource());
    }

    private Ruling settle(AssignSession command, Resource resource, Host host, Decision decision) {
        Session session = begin(command, resource, host);
        List<Event> events = new ArrayList<>();
        if (!view.featureLevel().covers(FeatureLevel.RETURNING_SESSIONS)) {
            for (Session lost : new ExistingSession(view, resource).replaced(command.user())) {
                Session ended = lost.endedUnconfirmed(EndReason.SUPERSEDED, context.now(), context.position());
                events.add(new SessionChanged(ended, SessionChange.ENDED));
            }
        }
        events.add(new SessionChanged(session, SessionChange.GRANTED));
        if (host.power().isPresent() && !host.used().equals(host)) {
            events.add(new Event.HostChanged(host.used(), HostChange.POWER_CHANGED));
        }
        if (decision.method().equals(Optional.of(BalancingMethod.ROUND_ROBIN))) {
            events.add(new CursorMoved(host.pool(), host.id()));
        }
        if (view.bindings().isAnyPoolDedicated() && decision.rule() == DecisionRule.PLACED) {
            Optional<BindingOwner> owner = new DedicatedHostSearch(view, command.sessionRequest()).owner(host.pool());
            if (owner.isPresent() && view.bindings().all().size() >= Limits.BINDINGS) {
                return Refusals.tooManyBindings();
            }
            owner.map(found -> new HostBinding(host.id(), host.pool(), found, context.now(), context.position()))
                    .ifPresent(binding -> events.add(new BindingChanged(binding)));
        }
        events.add(new DecisionRecorded(decision));
        return answer.grant(session, host, resource, decision, events);
    }

    private Session begin(AssignSession command, Resource resource, Host host) {
        Grant grant = QueueAdmission.isAhead(view, command) ? grants.held(host) : grants.of(host);
        Optional<TrackedLaunches> launches = host.hasSessionHelper()
                ? Optional.of(TrackedLaunches.NONE.issued(
                        grants.launch(grant, host, LaunchIntent.OPEN, resource.id()), grant))
                : Optional.empty();
        return new Session(new SessionParts(
                new SessionId(context.position()),
                new SessionSubject(command.user(), Optional.of(resource.id()), command.client()),
                new Seat(host.pool(), host.id()),
                grant,
                pending(),
                context.position(),
                launches));
    }

    /** All sessions that begin at the same time share one status: thousands in a logon storm. */
    private SessionStatus pending() {
        SessionStatus pending = SessionStatus.pending(context.now());
        return view.newestSession().map(Session::status).filter(pending::equals).orElse(pending);
    }

    private static Ruling noSeat(Decision decision) {
        List<Object> details =
                new ArrayList<>(List.of("resource", decision.resource(), "decision", decision.position()));
        for (VerdictCount count : decision.counts()) {
            details.add(count.verdict());
            details.add(count.hosts());
        }
        return new Ruling(
                Refusal.of(RefusalReason.NO_SEAT, details.toArray()), List.of(new DecisionRecorded(decision)));
    }
}
