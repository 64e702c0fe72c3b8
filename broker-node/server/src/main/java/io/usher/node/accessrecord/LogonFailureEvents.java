package io.usher.node.accessrecord;

import io.usher.core.Outcome;
import io.usher.core.command.Command;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportLogon;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.host.Host;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.session.LaunchFailure;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import io.usher.node.accessrecord.AccessEvent.Who;
import io.usher.node.signin.PortalReason;
import java.util.List;
import java.util.Optional;

/**
 * Derives failed logons and launches from a command. Uses nothing but the log and the state, so that every broker
 * derives the same.
 *
 * @param before the state before the command
 */
record LogonFailureEvents(BrokerView before, Outcome outcome, CommandEvents events) {
    static final String APPLICATION_FAILED = "application-failed";

    void derive(Command command) {
        if (command instanceof ReportLogon report) {
            reported(
                    report.session(),
                    report.outcome(),
                    PortalReason.in(report.detail()).map(code -> code.replace('_', '-')));
        } else if (command instanceof ReportInventory inventory) {
            for (LogonResult logon :
                    inventory.health().map(HealthReport::logons).orElse(List.of())) {
                reported(logon.session(), logon.outcome(), logon.cause().map(CommandEvents::word));
            }
            for (Event event : outcome.events()) {
                if (event instanceof SessionChanged changed) {
                    applicationFailed(changed.session());
                }
            }
        }
    }

    private void reported(SessionId id, LogonOutcome result, Optional<String> reason) {
        Optional<Session> found = before.session(id).filter(any -> result != LogonOutcome.SUCCEEDED);
        Optional<Host> host = found.flatMap(session -> before.host(session.host()));
        if (host.isPresent() && wasTaken(host.get()) && isNews(found.orElseThrow(), host.get())) {
            Session session = found.orElseThrow();
            add(session, session.resource(), cause(host.get(), result, reason));
        }
    }

    /** A report about an outdated assignment, or from another host, changes nothing. */
    private boolean wasTaken(Host host) {
        return outcome.events().stream()
                .anyMatch(event -> event instanceof HostChanged changed
                        && changed.host().id().equals(host.id())
                        && !changed.host()
                                .health()
                                .logons()
                                .failures()
                                .equals(host.health().logons().failures()));
    }

    /** The host and the gateway both report a logon, and a tab tries many times to return to a session. */
    private boolean isNews(Session session, Host host) {
        String user = before.names().user(session.user());
        return host.health().logons().failures().stream()
                .filter(earlier -> earlier.user().equals(user))
                .noneMatch(earlier ->
                        earlier.fence().position().compareTo(session.id().created()) >= 0);
    }

    private static String cause(Host host, LogonOutcome result, Optional<String> reason) {
        return host.health().problems().stream()
                .map(HealthProblem::cause)
                .filter(HealthCause::isConclusive)
                .findFirst()
                .map(CommandEvents::word)
                .or(() -> reason)
                .orElse(CommandEvents.word(result));
    }

    /** A desktop that fails is reported as a logon. */
    private void applicationFailed(Session session) {
        Optional<LaunchFailure> earlier =
                before.session(session.id()).flatMap(Session::launches).flatMap(TrackedLaunches::failure);
        session.launches()
                .flatMap(TrackedLaunches::failure)
                .filter(failure -> !earlier.equals(Optional.of(failure)))
                .flatMap(failure -> before.resource(failure.launch().resource()))
                .filter(resource -> resource.kind() == ResourceKind.APPLICATION)
                .ifPresent(resource -> add(session, Optional.of(resource.id()), APPLICATION_FAILED));
    }

    private void add(Session session, Optional<ResourceId> resource, String cause) {
        events.add(
                AccessKind.LOGON_FAILED,
                Who.of(session.user(), session.client()),
                UsageEvents.what(session, resource),
                cause);
    }
}
