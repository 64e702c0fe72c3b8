package io.usher.node.api.mapping;

import com.google.protobuf.util.Durations;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.HealthState;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.health.HostHealth;
import io.usher.core.model.health.LogonCause;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.host.Host;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HostHealth.State;
import io.usher.proto.v1.ReportLogonRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps the health of hosts. Readers throw {@link InvalidFieldsException}. */
public final class HealthMapping {

    private static final EnumMapping<HealthState, State> STATES =
            EnumMapping.of(HealthState.class, State.class, "STATE_");
    private static final EnumMapping<HealthCause, Cause> CAUSES =
            EnumMapping.of(HealthCause.class, Cause.class, "CAUSE_");
    private static final EnumMapping<LogonOutcome, io.usher.proto.v1.LogonOutcome> OUTCOMES =
            EnumMapping.of(LogonOutcome.class, io.usher.proto.v1.LogonOutcome.class, "LOGON_OUTCOME_");
    private static final EnumMapping<HomeLocation, io.usher.proto.v1.HomeLocation> HOMES =
            EnumMapping.of(HomeLocation.class, io.usher.proto.v1.HomeLocation.class, "HOME_LOCATION_");

    private HealthMapping() {}

    public static ReportLogon toCommand(ReportLogonRequest request) {
        FieldChecks checks = new FieldChecks();
        Supplier<SessionId> session = checks.check("session", () -> Names.session(request.getSession()));
        Supplier<Fence> fence = checks.check("fence", () -> new Fence(LogPosition.parse(request.getFence())));
        Supplier<LogonOutcome> outcome = checks.check("outcome", () -> OUTCOMES.toCore(request.getOutcome()));
        Supplier<Optional<Duration>> duration = checks.check(
                "duration",
                () -> request.hasDuration()
                        ? Optional.of(ReportLogon.requireDuration(
                                Duration.ofMillis(Durations.toMillis(request.getDuration()))))
                        : Optional.empty());
        return checks.result(() -> new ReportLogon(
                session.get(), fence.get(), outcome.get(), detail(request.getDetail()), duration.get()));
    }

    /**
     * Skips the causes and outcomes of a later release, and what the site's level does not allow: refusing the
     * inventory would lose the host.
     */
    public static HealthReport toReport(io.usher.proto.v1.HealthReport report, FeatureLevel level) {
        boolean knowsHomes = level.covers(FeatureLevel.HOME_FOLDERS);
        return new FieldChecks()
                .required(
                        "inventory.health",
                        () -> new HealthReport(
                                report.getProblemsList().stream()
                                        .flatMap(problem -> toProblem(problem, knowsHomes).stream())
                                        .toList(),
                                report.getLogonsList().stream()
                                        .filter(logon ->
                                                logon.getOutcome() != io.usher.proto.v1.LogonOutcome.UNRECOGNIZED)
                                        .map(HealthMapping::toResult)
                                        .toList(),
                                knowsHomes ? toFindings(report) : HostFindings.NONE,
                                level.covers(FeatureLevel.CRASHED_SESSIONS) ? toCrashed(report) : List.of()));
    }

    private static List<SessionId> toCrashed(io.usher.proto.v1.HealthReport report) {
        return report.getCrashedSessionsList().stream().map(Names::session).toList();
    }

    private static Optional<HealthProblem> toProblem(io.usher.proto.v1.HealthProblem problem, boolean knowsHomes) {
        boolean isExact = knowsHomes && problem.getExactCause() == Cause.CAUSE_NOT_MOUNTED;
        return Optional.of(isExact ? problem.getExactCause() : problem.getCause())
                .filter(cause -> cause != Cause.UNRECOGNIZED)
                .map(CAUSES::toCore)
                .map(cause -> cause.isAboutHomes() && !knowsHomes ? HealthCause.NOT_SET_UP : cause)
                .map(cause -> new HealthProblem(cause, detail(problem.getDetail())));
    }

    private static HostFindings toFindings(io.usher.proto.v1.HealthReport report) {
        Optional<HomeLocation> homes = switch (report.getHomes()) {
            case HOME_LOCATION_LOCAL, HOME_LOCATION_REMOTE -> Optional.of(HOMES.toCore(report.getHomes()));
            case HOME_LOCATION_UNSPECIFIED, HOME_LOCATION_STRANDED, UNRECOGNIZED -> Optional.empty();
        };
        return new HostFindings(homes, report.getRestartNeeded());
    }

    private static LogonResult toResult(io.usher.proto.v1.HealthReport.Logon logon) {
        Optional<LogonCause> cause = switch (logon.getCause()) {
            case LOGON_CAUSE_NO_ACCOUNT -> Optional.of(LogonCause.NO_ACCOUNT);
            case LOGON_CAUSE_NO_HOME -> Optional.of(LogonCause.NO_HOME);
            case LOGON_CAUSE_OTHER_DESKTOP -> Optional.of(LogonCause.OTHER_DESKTOP);
            case LOGON_CAUSE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
        return new LogonResult(Names.session(logon.getSession()), OUTCOMES.toCore(logon.getOutcome()), cause);
    }

    private static String detail(String text) {
        return Identifier.sanitizeText(text, HealthProblem.MAX_DETAIL);
    }

    static io.usher.proto.v1.HostHealth toProto(HostHealth health, Host host) {
        var message = io.usher.proto.v1.HostHealth.newBuilder().setState(STATES.toProto(health.state()));
        if (health.state() != HealthState.HEALTHY) {
            message.setStateTime(Times.of(health.since()));
        }
        health.problems().forEach(problem -> message.addProblems(toProto(problem, host)));
        health.until().filter(until -> health.isEjected()).map(Times::of).ifPresent(message::setRetryTime);
        health.logons().typicalDuration().map(Times::of).ifPresent(message::setLogonDuration);
        health.findings().homes().map(HOMES::toProto).ifPresent(message::setHomes);
        return message.setRestartNeeded(health.findings().restartNeeded()).build();
    }

    public static io.usher.proto.v1.HealthProblem toProto(HealthProblem problem, Host host) {
        Cause cause = CAUSES.toProto(problem.cause());
        String detail = cause == Cause.CAUSE_UNREACHABLE
                ? "a gateway cannot connect to it" + (problem.detail().isEmpty() ? "" : " (" + problem.detail() + ")")
                : problem.detail();
        return io.usher.proto.v1.HealthProblem.newBuilder()
                .setCause(cause)
                .setDetail(detail)
                .setRemedy(remedy(cause, host))
                .build();
    }

    /** Returns what an administrator can do. It is not stored, so that later releases can improve it. */
    public static String remedy(Cause cause, Host host) {
        return host.hasDesktopsOnly() ? remedyWithGnome(cause) : remedy(cause);
    }

    private static String remedyWithGnome(Cause cause) {
        return switch (cause) {
            case CAUSE_RDP_SERVER_DOWN, CAUSE_RDP_SERVER_UNRESPONSIVE ->
                "see 'journalctl -u usher-rdp' on the host, and restart usher-agent";
            case CAUSE_SESSION_MANAGER_UNRESPONSIVE -> "check the host's load and 'systemctl status systemd-logind'";
            case CAUSE_LOGONS_FAILING -> "see 'journalctl -t usher-desktop -t gnome-shell' on the host";
            case CAUSE_NOT_SET_UP -> "install the package usher-host-gnome, and give a container /dev/fuse";
            default -> remedy(cause);
        };
    }

    private static String remedy(Cause cause) {
        return switch (cause) {
            // A restart would end the desktops that keep an upgraded xrdp from being restarted.
            case CAUSE_RDP_SERVER_DOWN ->
                "start it on the host: 'systemctl start xrdp'; after its upgrade, ask the users to log off";
            case CAUSE_RDP_SERVER_UNRESPONSIVE -> "check the host's load and its RDP server: 'journalctl -u xrdp'";
            case CAUSE_SESSION_MANAGER_DOWN -> "start it on the host: 'systemctl start xrdp-sesman xrdp'";
            case CAUSE_SESSION_MANAGER_UNRESPONSIVE ->
                "check the host's load, its directory service and /var/log/xrdp-sesman.log";
            case CAUSE_DISK -> "free space there, or repair the file system or its server";
            case CAUSE_PROGRAM -> "fix what it reports; health.program in the agent's configuration names it";
            case CAUSE_UNREACHABLE -> "check firewalls and routes from the gateways to the host's endpoint";
            case CAUSE_LOGONS_FAILING -> "see /var/log/xrdp-sesman.log and the users' ~/.xsession-errors on the host";
            case CAUSE_UNTRUSTED_IDENTITY -> "if the change is genuine, accept it with 'usher host trust'";
            case CAUSE_NOT_SET_UP -> "run 'usher host setup' on the host";
            case CAUSE_NOT_MOUNTED ->
                "mount it; 'systemctl --failed' and 'journalctl -b' on the host say why it failed";
            case CAUSE_LOCAL_HOMES ->
                "mount them from a file server in the template, or declare them disposable with"
                        + " 'usher pool update POOL --disposable-homes true'";
            case CAUSE_UNSPECIFIED, UNRECOGNIZED -> "see the log of its agent";
        };
    }
}
