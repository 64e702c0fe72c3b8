package io.usher.node.cli.output;

import com.google.protobuf.util.Durations;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostHealth;
import java.util.List;
import java.util.Locale;

/** The health of hosts, for people. */
public final class HealthText {

    private static final int MAX_HOSTS = 10;

    private HealthText() {}

    /** Whether the host is unhealthy or recovering. */
    public static boolean isImpaired(Host host) {
        return host.hasHealth() && host.getHealth().getState() != HostHealth.State.STATE_HEALTHY;
    }

    public static Cell state(HostHealth health) {
        boolean isUnhealthy = health.getState() == HostHealth.State.STATE_UNHEALTHY;
        return new Cell(Wording.state(health.getState()), isUnhealthy ? Cell.Tone.BAD : Cell.Tone.ATTENTION);
    }

    public static String logonTime(Host host) {
        return host.getHealth().hasLogonDuration()
                ? String.format(
                        Locale.ROOT,
                        "%.1fs",
                        Durations.toSecondsAsDouble(host.getHealth().getLogonDuration()))
                : "";
    }

    /** Prints the cause and the remedy for each unhealthy host, after an empty line. */
    public static void printProblems(List<Host> hosts, Printer printer) {
        List<Host> unhealthy = hosts.stream()
                .filter(host -> host.getHealth().getProblemsCount() > 0)
                .toList();
        if (unhealthy.isEmpty() || !printer.isForPeople()) {
            return;
        }
        printer.line("");
        for (Host host : unhealthy.subList(0, Math.min(unhealthy.size(), MAX_HOSTS))) {
            for (HealthProblem problem : host.getHealth().getProblemsList()) {
                printer.line(Wording.id(host.getName()) + " is unhealthy: "
                        + Cell.of(problem.getDetail()).text() + "; " + problem.getRemedy());
            }
        }
        if (unhealthy.size() > MAX_HOSTS) {
            printer.line(unhealthy.size() + " hosts are unhealthy in all; 'usher cluster status' groups them by cause");
        }
    }
}
