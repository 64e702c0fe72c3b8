package io.usher.node.agent.health;

import io.usher.node.agent.session.MountTable;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HealthReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether xrdp's daemons run code that an update has replaced. It fails only for a new version. */
final class RestartCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RestartCheck.class);

    /** An executable mapping of a file. Memory that a program has made for itself has such names too. */
    private static final Pattern REPLACED =
            Pattern.compile("\\S+ ..x. \\S+ \\S+ \\S+ +(/(?!memfd:|dev/|SYSV).*) \\(deleted\\)");

    private RestartCheck() {}

    static HealthCheck of(Supplier<Set<Long>> daemons, Duration interval) {
        return new HealthCheck(
                "updates", interval, CheckResult.passed("not checked in time"), () -> probe(daemons.get()));
    }

    private static CheckResult probe(Set<Long> daemons) {
        Optional<String> replaced = daemons.stream()
                .sorted()
                .flatMap(pid -> replacedFile(pid).stream())
                .findFirst();
        if (replaced.isEmpty()) {
            return CheckResult.passed("xrdp runs no replaced files");
        }
        Optional<String> change = XrdpUpgrade.versionChange(daemons);
        XrdpUpgrade.restartIfIdle(daemons);
        return change.map(detail -> CheckResult.failed(Cause.CAUSE_RDP_SERVER_DOWN, detail))
                .orElse(CheckResult.passed("xrdp still runs the old " + replaced.get()))
                .with(HealthReport.newBuilder().setRestartNeeded(true).build());
    }

    private static Optional<String> replacedFile(long pid) {
        try {
            return MountTable.lines(Path.of("/proc", Long.toString(pid), "maps")).stream()
                    .map(REPLACED::matcher)
                    .filter(Matcher::matches)
                    .map(line -> line.group(1))
                    .findFirst();
        } catch (IOException e) {
            LOG.debug("process {} has ended, or the agent may not inspect it: {}", pid, e.toString());
            return Optional.empty();
        }
    }
}
