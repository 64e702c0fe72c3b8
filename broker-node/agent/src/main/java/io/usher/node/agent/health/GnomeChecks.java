package io.usher.node.agent.health;

import com.google.common.collect.ImmutableMap;
import io.usher.node.agent.print.Printer;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HostCheckResult.Step;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** What a GNOME host needs for a logon, and what it offers beyond one. */
public final class GnomeChecks {
    private static final BoundedCommand BRIEF = new BoundedCommand(Duration.ofSeconds(2), 64 << 10);
    private static final BoundedCommand PATIENT = new BoundedCommand(HealthCheck.TIMEOUT, 64 << 10);

    private static final CheckResult NO_LOGIND =
            CheckResult.failed(Cause.CAUSE_SESSION_MANAGER_UNRESPONSIVE, "systemd-logind does not respond");

    private GnomeChecks() {}

    /** Returns the checks. The supplier has the files that a desktop needs, and the machine lacks. */
    public static HostChecks.OfKind of(HealthCheck rdpServer, Supplier<List<String>> missing, Duration interval) {
        return new HostChecks.OfKind(
                List.of(
                        rdpServer,
                        new HealthCheck("session manager", interval, NO_LOGIND, GnomeChecks::logind),
                        new HealthCheck(
                                "GNOME",
                                interval,
                                notInstalled("/usr does not respond"),
                                () -> installation(missing.get()))),
                ImmutableMap.of(
                        "features",
                        () -> List.of(
                                RealtimeKit.sound(BRIEF::failureOf), PrintCheck.of(new Printer(Duration.ofSeconds(1)))),
                        "GNOME version",
                        () -> List.of(version())));
    }

    private static CheckResult logind() {
        try {
            return PATIENT.failureOf(List.of("loginctl", "list-seats")).isEmpty()
                    ? CheckResult.passed("systemd-logind responds")
                    : NO_LOGIND;
        } catch (SessionSourceException e) {
            return NO_LOGIND;
        }
    }

    private static CheckResult installation(List<String> missing) {
        return missing.isEmpty()
                ? CheckResult.passed("installed")
                : notInstalled("GNOME lacks " + String.join(", ", missing));
    }

    private static CheckResult notInstalled(String why) {
        return CheckResult.failed(Cause.CAUSE_NOT_SET_UP, why);
    }

    private static Step version() {
        try {
            return HostChecks.ok(
                    "GNOME version",
                    BRIEF.run(List.of("gnome-shell", "--version")).strip());
        } catch (SessionSourceException e) {
            return HostChecks.warning("GNOME version", String.valueOf(e.getMessage()), "install usher-host-gnome");
        }
    }
}
