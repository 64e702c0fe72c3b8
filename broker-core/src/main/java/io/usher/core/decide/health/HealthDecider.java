package io.usher.core.decide.health;

import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ReportLogon;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.model.health.FailedLogon;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.HealthState;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.health.HostHealth;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.Host;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies reports and deadlines to the health of hosts, and frees the users whose logon has failed. */
public final class HealthDecider {

    public static final CommandTable<HealthDecider> COMMANDS =
            CommandTable.of(HealthDecider::new).on(ReportLogon.class, HealthDecider::report);

    private final BrokerView view;
    private final CommandContext context;

    public HealthDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /**
     * Applies an agent's report. An agent without checks sends none, which clears the problems of its predecessor.
     *
     * @param host as the rest of the inventory has left it
     */
    public Optional<Event> reported(Host host, Optional<HealthReport> report) {
        List<HealthProblem> problems = report.map(HealthReport::problems).orElse(List.of()).stream()
                .filter(problem -> !problem.cause().isEjection())
                .toList();
        HostHealth health =
                checked(host, problems, report.map(HealthReport::findings).orElse(HostFindings.NONE));
        for (LogonResult result : report.map(HealthReport::logons).orElse(List.of())) {
            Optional<Session> session =
                    view.session(result.session()).filter(found -> found.host().equals(host.id()));
            if (session.isPresent()) {
                health = result.outcome() == LogonOutcome.SUCCEEDED
                        ? health.succeeded(userOf(session.get()), taken(host), context.now())
                        : health.failed(failure(session.get(), result.outcome()), "", context.now());
            }
        }
        return change(host, health);
    }

    /** Home folders are local while their mount is missing, and then the mount is what needs repair. */
    private HostHealth checked(Host host, List<HealthProblem> problems, HostFindings reported) {
        boolean hasUsers = taken(host) > view.seats(host.id()).pending();
        HostFindings findings = HomeFolders.after(host, reported, problems, hasUsers);
        List<HealthProblem> all = new ArrayList<>(problems);
        if (problems.stream().noneMatch(problem -> problem.cause().isConclusive())) {
            HomeFolders.ofTrial(view.pool(host.pool()).orElseThrow(), host, findings)
                    .ifPresent(all::add);
        }
        return host.health().with(findings).checked(all, taken(host), context.now());
    }

    /** Ends the ejection or the recovery of a host, or forgets its failed logons. */
    public Optional<Event> expired(Host host) {
        return change(host, host.health().expired(taken(host), context.now()));
    }

    private Ruling report(ReportLogon command) {
        Optional<Session> found = view.session(command.session());
        Optional<Host> host = found.flatMap(session -> view.host(session.host()));
        if (host.isEmpty() || !found.orElseThrow().grant().fence().equals(command.fence())) {
            return Ruling.done();
        }
        Session session = found.orElseThrow();
        List<Event> events = new ArrayList<>();
        // The ticket of an earlier agent fails whatever the health of the host.
        if (session.grant().incarnation().equals(host.get().incarnation())) {
            change(host.get(), after(command, session, host.get().health())).ifPresent(events::add);
        }
        if (isToEnd(session, host.get(), command.outcome())) {
            // Only the host can void the ticket, and so rule out that the user gets two sessions.
            SessionStatus ending =
                    session.status().withAction(new SessionAction(ActionKind.LOG_OFF, context.position()));
            events.add(new SessionChanged(session.with(ending, context.position()), SessionChange.ACTION_REQUESTED));
        }
        return new Ruling(new Answer.Done(), events);
    }

    /** A picture does not prove a success, since the desktop may still fail: the agent reports that later. */
    private HostHealth after(ReportLogon command, Session session, HostHealth health) {
        if (command.outcome() == LogonOutcome.SUCCEEDED) {
            return command.duration().map(health::took).orElse(health);
        }
        if (health.state() != HealthState.UNHEALTHY && isAboutApplication(command, session)) {
            return health;
        }
        return health.failed(failure(session, command.outcome()), command.detail(), context.now());
    }

    /** A host that has reported a failed launch has responded. For a desktop, the outcome would be NO_DESKTOP. */
    private static boolean isAboutApplication(ReportLogon command, Session session) {
        return command.outcome() == LogonOutcome.NO_RESPONSE
                && TrackedLaunches.of(session)
                        .failure()
                        .filter(failure -> failure.launch().fence().equals(command.fence()))
                        .isPresent();
    }

    /** An application that fails on a healthy host would fail on the others too, and its session shows why. */
    private static boolean isToEnd(Session session, Host host, LogonOutcome outcome) {
        if (outcome == LogonOutcome.SUCCEEDED
                || session.isLoggingOff()
                || session.state() == SessionState.ENDED
                || session.state() == SessionState.LOST) {
            return false;
        }
        return session.state() == SessionState.PENDING
                || (hasOnlyFailed(session) && (outcome == LogonOutcome.NO_DESKTOP || !host.isHealthy()));
    }

    /** Whether nothing has ever run in the session, so that it holds no work. */
    private static boolean hasOnlyFailed(Session session) {
        TrackedLaunches launches = TrackedLaunches.of(session);
        return launches.failure().isPresent()
                && launches.admitted().isEmpty()
                && !launches.beganWithoutLaunch()
                && launches.open().running().isEmpty()
                && launches.open().starting().isEmpty();
    }

    private FailedLogon failure(Session session, LogonOutcome outcome) {
        return new FailedLogon(userOf(session), session.grant().fence(), outcome);
    }

    /** One user under several spellings must not count as several. */
    private String userOf(Session session) {
        return view.names().user(session.user());
    }

    private int taken(Host host) {
        return view.seats(host.id()).taken();
    }

    private static Optional<Event> change(Host host, HostHealth after) {
        HostHealth before = host.health();
        if (after.equals(before)) {
            return Optional.empty();
        }
        boolean isSameState = after.state() == before.state()
                && after.problems().equals(before.problems())
                && after.findings().equals(before.findings());
        return Optional.of(new HostChanged(
                host.with(after), isSameState ? HostChange.LOGON_HISTORY_CHANGED : HostChange.HEALTH_CHANGED));
    }
}
