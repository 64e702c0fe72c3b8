package io.usher.node.agent;

import static io.usher.core.model.health.HealthReport.MAX_LOGONS;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.health.HealthMonitor;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.session.XrdpStatus;
import io.usher.node.ticket.Ticket;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HealthReport;
import io.usher.proto.v1.Launch;
import io.usher.proto.v1.LogonCause;
import io.usher.proto.v1.LogonOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows each admitted logon until it has succeeded or failed, and puts the outcomes and the results of the host's
 * checks into inventories. It also closes a portal's client that xrdp would leave at a logon or error window. Used by
 * the loop alone.
 */
final class LogonWatch {

    private static final Logger LOG = LoggerFactory.getLogger(LogonWatch.class);

    /** A desktop that cannot start mostly exits within this time. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    /** For xrdp to accept a logon, and so disprove a failure in its log. PAM delays a real refusal about as long. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final Optional<HealthMonitor> monitor;
    private final Optional<LogonAnswers> accounts;
    private final Presence presence;
    private final Supplier<List<InventoryEntry>> entries;
    private final Map<SessionId, Logon> logons = new TreeMap<>();
    private final List<HealthReport.Logon> outcomes = new ArrayList<>();
    /** Sessions whose clients are closed once the brokers know why, since a portal asks them at once. */
    private final Set<SessionId> closing = new TreeSet<>();

    /** The logons whose password xrdp has accepted. */
    private final Set<SessionId> authenticated = new TreeSet<>();

    /** The logons of RDP clients for which a refusal has been recorded. */
    private final Set<SessionId> denied = new TreeSet<>();

    /** The brokers' answers, for longer than a client may take to log on. */
    private final Cache<Fence, RedeemResult> answers =
            CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(10)).build();

    private Set<Long> daemons = Set.of();
    private List<HealthProblem> problems = List.of();
    /** The report without its logons: at present, and as the brokers have it. */
    private HealthReport current = HealthReport.getDefaultInstance();

    private HealthReport reported = HealthReport.getDefaultInstance();

    /**
     * @param lacking what the host lacks for its user, which is looked up while the logon runs
     * @param desktopSince when its desktop was first seen
     */
    private record Logon(
            Fence fence,
            RedeemResult admission,
            boolean isNew,
            boolean isOfPortal,
            CompletableFuture<LogonCause> lacking,
            Optional<Duration> desktopSince) {
        Logon withDesktop(Duration now) {
            return new Logon(fence, admission, isNew, isOfPortal, lacking, Optional.of(desktopSince.orElse(now)));
        }

        Logon lacking(LogonCause cause) {
            return new Logon(
                    fence, admission, isNew, isOfPortal, CompletableFuture.completedFuture(cause), desktopSince);
        }
    }

    LogonWatch(AgentQuestions parts, Presence presence, Supplier<List<InventoryEntry>> entries) {
        this.monitor = parts.checks().map(HostChecks::monitor);
        this.accounts = parts.logons();
        this.presence = presence;
        this.entries = entries;
    }

    void admitted(Ticket ticket, RedeemResult result) {
        if (monitor.isPresent()) {
            String name = AgentResourceNames.session(ticket.session());
            answers.put(ticket.fence(), result);
            closing.remove(ticket.session());
            authenticated.remove(ticket.session());
            boolean isNew = presence.desktop(name).isEmpty();
            boolean isOfPortal = presence.takePortalLogon(name);
            // A portal has asked this before it connects.
            CompletableFuture<LogonCause> lacking = accounts.filter(any -> isNew && !isOfPortal)
                    .map(known ->
                            known.lacking(result.getUser(), presence.names()).toCompletableFuture())
                    .orElseGet(() -> CompletableFuture.completedFuture(LogonCause.LOGON_CAUSE_UNSPECIFIED));
            logons.put(
                    ticket.session(), new Logon(ticket.fence(), result, isNew, isOfPortal, lacking, Optional.empty()));
        }
    }

    /** Records the outcome of a logon. While the brokers are away, later ones are dropped. */
    void ended(SessionId session, LogonOutcome outcome) {
        record(session, outcome);
        logons.remove(session);
    }

    /** Whether the ticket of a logon, and so its client, is that of an account's owner and for a desktop. */
    boolean admitsToDesktop(Ticket ticket, UserName account) {
        Optional<RedeemResult> answer = Optional.ofNullable(answers.getIfPresent(ticket.fence()));
        return answer.stream().noneMatch(known -> known.getLaunch().getKind() == Launch.Kind.KIND_APPLICATION)
                && OwnerCheck.isOwner(account, ticket, answer, presence.names());
    }

    /**
     * Takes the failure of a logon from a host that has no logon window.
     *
     * @return whether its client is a portal's, which is closed once the brokers know why
     */
    boolean refused(SessionId session, LogonOutcome outcome, LogonCause cause) {
        Logon logon = logons.get(session);
        if (logon == null) {
            return false;
        }
        if (cause != LogonCause.LOGON_CAUSE_UNSPECIFIED) {
            logons.put(session, logon.lacking(cause));
        }
        if (logon.isOfPortal()) {
            abort(session, outcome);
        } else if (outcome != LogonOutcome.LOGON_OUTCOME_DENIED || denied.add(session)) {
            record(session, outcome);
        }
        return logon.isOfPortal();
    }

    private void record(SessionId session, LogonOutcome outcome) {
        if (outcome == LogonOutcome.LOGON_OUTCOME_NO_DESKTOP || outcome == LogonOutcome.LOGON_OUTCOME_NO_RESPONSE) {
            monitor.ifPresent(HealthMonitor::suspect);
        }
        if (monitor.isPresent() && outcomes.size() < MAX_LOGONS) {
            LogonCause cause = cause(session, outcome);
            // What one user lacks must not eject the host.
            boolean isUsersOwn =
                    outcome == LogonOutcome.LOGON_OUTCOME_NO_DESKTOP && cause != LogonCause.LOGON_CAUSE_UNSPECIFIED;
            outcomes.add(HealthReport.Logon.newBuilder()
                    .setSession(AgentResourceNames.session(session))
                    .setOutcome(isUsersOwn ? LogonOutcome.LOGON_OUTCOME_NO_RESPONSE : outcome)
                    .setCause(cause)
                    .build());
        }
    }

    private LogonCause cause(SessionId session, LogonOutcome outcome) {
        Logon logon = logons.get(session);
        return logon == null || outcome == LogonOutcome.LOGON_OUTCOME_SUCCEEDED
                ? LogonCause.LOGON_CAUSE_UNSPECIFIED
                : logon.lacking().getNow(LogonCause.LOGON_CAUSE_UNSPECIFIED);
    }

    /** Handles a new observation of the host. */
    void observed(XrdpStatus xrdp, Duration now) {
        closeFailed();
        if (!xrdp.daemons().equals(daemons)) {
            daemons = xrdp.daemons();
            monitor.ifPresent(HealthMonitor::suspect);
        }
        poll();
        authenticated.retainAll(logons.keySet());
        denied.retainAll(logons.keySet());
        if (logons.isEmpty()) {
            return;
        }
        Map<String, InventoryEntry> present = new HashMap<>();
        entries.get().forEach(entry -> present.put(entry.getSession(), entry));
        Map.copyOf(logons).forEach((session, logon) -> {
            InventoryEntry entry = present.get(AgentResourceNames.session(session));
            if (entry == null) {
                logons.remove(session);
            } else if (presence.isArriving(session)) {
                failure(session, xrdp, now).ifPresent(outcome -> failed(session, logon, outcome));
            } else {
                followDesktop(session, logon.withDesktop(now), entry, now);
            }
        });
    }

    /** The user of an RDP client can read xrdp's message and try again, so that client stays. */
    private void failed(SessionId session, Logon logon, LogonOutcome outcome) {
        if (logon.isOfPortal()) {
            abort(session, outcome);
        } else if (outcome == LogonOutcome.LOGON_OUTCOME_DENIED && denied.add(session)) {
            record(session, outcome);
        }
    }

    private Optional<LogonOutcome> failure(SessionId session, XrdpStatus xrdp, Duration now) {
        if (presence.isLoggedSinceArrival(session, xrdp.accepted())) {
            authenticated.add(session);
        }
        boolean isLate = presence.hasArrivedBy(session, now.minus(GRACE));
        if (isLate && !authenticated.contains(session) && presence.isLoggedSinceArrival(session, xrdp.denied())) {
            return Optional.of(LogonOutcome.LOGON_OUTCOME_DENIED);
        }
        boolean hasDesktop =
                presence.desktop(AgentResourceNames.session(session)).isPresent();
        boolean isHopeless = (isLate && !hasDesktop && presence.isLoggedSinceArrival(session, xrdp.failed()))
                || (!xrdp.hasSessionManager()
                        && problems.stream()
                                .anyMatch(problem -> problem.getCause() == Cause.CAUSE_SESSION_MANAGER_DOWN));
        return isHopeless ? Optional.of(LogonOutcome.LOGON_OUTCOME_NO_DESKTOP) : Optional.empty();
    }

    private void abort(SessionId session, LogonOutcome outcome) {
        LOG.warn("the logon to session={} failed: {}", session, outcome);
        ended(session, outcome);
        presence.cameToNothing(session);
        closing.add(session);
    }

    /** A published application that fails says nothing about the host. */
    private void followDesktop(SessionId session, Logon logon, InventoryEntry entry, Duration now) {
        boolean hasFailed =
                entry.getFailedLaunch().getFence().equals(logon.fence().toString());
        boolean isDesktop = logon.admission().getLaunch().getKind() == Launch.Kind.KIND_DESKTOP;
        if (logon.isNew() && hasFailed && isDesktop && entry.getFailedLaunch().hasExitCode()) {
            ended(session, LogonOutcome.LOGON_OUTCOME_NO_DESKTOP);
        } else if (!logon.isNew() || hasFailed) {
            logons.remove(session);
        } else if (now.minus(logon.desktopSince().orElseThrow()).compareTo(SETTLING) >= 0
                && entry.getOpenResources().getStartingCount() == 0) {
            ended(session, LogonOutcome.LOGON_OUTCOME_SUCCEEDED);
        } else {
            logons.put(session, logon);
        }
    }

    /** Starts the checks that are due. Returns whether the brokers lack any result. */
    boolean poll() {
        problems = monitor.map(HealthMonitor::poll).orElse(List.of());
        presence.setClosed(problems.stream().anyMatch(problem -> problem.getCause() == Cause.CAUSE_NOT_MOUNTED));
        monitor.ifPresent(present -> current = present.findings().toBuilder()
                .addAllProblems(problems.stream().map(LogonWatch::forEveryLevel).toList())
                .build());
        return !outcomes.isEmpty() || !current.equals(reported);
    }

    /** A broker skips a cause that it does not know, so the problem also has one that closes the host at level 6. */
    private static HealthProblem forEveryLevel(HealthProblem problem) {
        return problem.getCause() == Cause.CAUSE_NOT_MOUNTED
                ? problem.toBuilder()
                        .setCause(Cause.CAUSE_NOT_SET_UP)
                        .setExactCause(problem.getCause())
                        .build()
                : problem;
    }

    Optional<HealthReport> report(List<String> crashedSessions) {
        return monitor.map(present -> current.toBuilder()
                .addAllLogons(outcomes)
                .addAllCrashedSessions(crashedSessions)
                .build());
    }

    /** The brokers have answered the inventory with this report. */
    void delivered(HealthReport report) {
        reported = report.toBuilder().clearLogons().clearCrashedSessions().build();
        outcomes.subList(0, report.getLogonsCount()).clear();
        if (outcomes.isEmpty()) {
            closeFailed();
        }
    }

    private void closeFailed() {
        closing.forEach(presence::closeClients);
        closing.clear();
    }
}
