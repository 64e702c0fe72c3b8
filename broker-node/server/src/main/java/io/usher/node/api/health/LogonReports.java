package io.usher.node.api.health;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.AccountQuotas;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.HealthMapping;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ReportLogonResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Commits the result of an assignment, and waits until its user can go to another host. */
public final class LogonReports {

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /** Left of the caller's deadline for the response. */
    private static final Duration MARGIN = Duration.ofMillis(500);

    /** @param isSettled whether waiting would change nothing */
    private record Progress(ReportLogonResponse response, boolean isSettled) {}

    private record Subject(Optional<Session> session, boolean isAgentless) {

        static Subject of(BrokerView view, SessionId id) {
            Optional<Session> session = view.session(id);
            boolean isAgentless = session.flatMap(found -> view.host(found.host()))
                    .flatMap(host -> host.settings().agentlessAddress())
                    .isPresent();
            return new Subject(session, isAgentless);
        }
    }

    private LogonReports() {}

    public static CompletionStage<ReportLogonResponse> take(
            Call call, AccountQuotas quotas, Caller caller, ReportLogon report) {
        return call.read(Freshness.LINEARIZABLE, view -> Subject.of(view, report.session()))
                .thenCompose(found -> {
                    Subject subject = found.value();
                    requireOwn(call, caller, report, subject);
                    if (subject.session().isPresent()
                            && !quotas.tryCharge(
                                    Quota.LOGON_REPORTS,
                                    subject.session().get().grant().fence().toString())) {
                        // A user can repeat a report at will. That must neither write to the log nor keep calls open.
                        return respond(call, report, Duration.ZERO);
                    }
                    return commit(call, caller, report, subject).thenCompose(done -> respond(call, report, MAX_WAIT));
                });
    }

    private static CompletionStage<ReportLogonResponse> respond(Call call, ReportLogon report, Duration maxWait) {
        return report.outcome() == LogonOutcome.SUCCEEDED
                ? CompletableFuture.completedFuture(ReportLogonResponse.getDefaultInstance())
                : await(call, report, Freshness.LINEARIZABLE, Deadline.after(maxWait));
    }

    private static void requireOwn(Call call, Caller caller, ReportLogon report, Subject subject) {
        if (subject.session()
                .filter(session -> !caller.mayActFor(session.user(), call.names()))
                .isPresent()) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_SESSION_NOT_FOUND,
                    new Detail("session", report.session().toString()));
        }
    }

    private static CompletionStage<Void> commit(Call call, Caller caller, ReportLogon report, Subject subject) {
        Optional<ReportLogon> command = credible(report, caller, subject)
                .filter(found -> subject.session().isPresent());
        return command.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : call.submit(command.get(), "").thenAccept(committed -> {});
    }

    /**
     * The word of a client or a program counts only for that user. The endpoint of an agentless host is a gateway, so
     * failing to reach it says nothing about the host.
     */
    private static Optional<ReportLogon> credible(ReportLogon report, Caller caller, Subject subject) {
        if (report.outcome() == LogonOutcome.SUCCEEDED) {
            return Optional.of(report)
                    .filter(success ->
                            caller.vouchesForHosts() && success.duration().isPresent());
        }
        boolean isAboutGateway = subject.isAgentless() && report.outcome() == LogonOutcome.UNREACHABLE;
        return Optional.of(
                caller.vouchesForHosts() && !isAboutGateway
                        ? report
                        : new ReportLogon(
                                report.session(), report.fence(), LogonOutcome.NO_RESPONSE, "", Optional.empty()));
    }

    private static CompletionStage<ReportLogonResponse> await(
            Call call, ReportLogon report, Freshness freshness, Deadline end) {
        return call.read(freshness, view -> progress(view, report)).thenCompose(found -> {
            boolean isOver = end.remaining().compareTo(POLL_INTERVAL) < 0
                    || call.deadline().remaining().compareTo(MARGIN) < 0;
            return found.value().isSettled() || isOver
                    ? CompletableFuture.completedFuture(found.value().response())
                    : RetryDelays.after(POLL_INTERVAL).thenCompose(waited -> await(call, report, Freshness.STALE, end));
        });
    }

    private static Progress progress(BrokerView view, ReportLogon report) {
        Optional<Session> session = view.session(report.session());
        ReportLogonResponse.Builder response = ReportLogonResponse.newBuilder();
        session.ifPresent(found -> response.setLastHost(isLastHost(view, found)));
        session.flatMap(found -> view.host(found.host())).ifPresent(host -> {
            response.setDenied(host.health().logons().wasDenied(report.fence()));
            host.health().problems().stream()
                    .findFirst()
                    .map(problem -> HealthMapping.toProto(problem, host))
                    .ifPresent(problem -> response.setCause(problem.getCause()));
        });
        Optional<Session> live =
                session.filter(found -> found.state() != SessionState.ENDED && found.state() != SessionState.LOST);
        if (live.isEmpty()) {
            return new Progress(response.setReleased(true).build(), true);
        }
        boolean isEnding = live.get().isLoggingOff();
        boolean hasDesktop = live.get()
                .status()
                .hostKey()
                .filter(key -> !key.startsWith(InventoryEntry.ARRIVING_KEY))
                .isPresent();
        boolean isReassigned = !live.get().grant().fence().equals(report.fence());
        return new Progress(response.setEnding(isEnding).build(), !isEnding && (hasDesktop || isReassigned));
    }

    private static boolean isLastHost(BrokerView view, Session session) {
        String user = view.names().user(session.user());
        return session.resource().flatMap(view::resource).stream()
                .flatMap(resource -> resource.settings().pools().stream())
                .flatMap(pool -> view.hostsOf(pool).stream())
                .allMatch(host -> host.id().equals(session.host())
                        || host.health().logons().avoidedBy().contains(user));
    }
}
