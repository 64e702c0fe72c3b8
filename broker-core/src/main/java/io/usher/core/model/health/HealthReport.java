package io.usher.core.model.health;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.session.SessionId;
import java.util.List;

/**
 * What an agent knows about the health of its host.
 *
 * @param problems all checks that fail, at most {@value #MAX_PROBLEMS}
 * @param logons since the previous report, the oldest first, at most {@value #MAX_LOGONS}
 * @param crashed the sessions that a crash has ended since the previous report, at most {@value #MAX_CRASHED}
 */
public record HealthReport(
        List<HealthProblem> problems,
        List<LogonResult> logons,
        @AddedLater(level = 7) HostFindings findings,
        @AddedLater(level = 7) List<SessionId> crashed) {

    public static final int MAX_PROBLEMS = 8;
    public static final int MAX_LOGONS = 256;
    public static final int MAX_CRASHED = 256;

    public HealthReport {
        problems = List.copyOf(problems);
        logons = List.copyOf(logons);
        crashed = List.copyOf(crashed);
        Range.require("number of health problems", problems.size(), 0, MAX_PROBLEMS);
        Range.require("number of logon results", logons.size(), 0, MAX_LOGONS);
        Range.require("number of crashed sessions", crashed.size(), 0, MAX_CRASHED);
    }

    /** A report without findings and crashes. */
    public HealthReport(List<HealthProblem> problems, List<LogonResult> logons) {
        this(problems, logons, HostFindings.NONE, List.of());
    }

    /** The feature level from which a log may hold it. */
    public FeatureLevel needs() {
        if (!crashed.isEmpty()) {
            return FeatureLevel.CRASHED_SESSIONS;
        }
        boolean isNew = !findings.equals(HostFindings.NONE)
                || problems.stream().anyMatch(problem -> problem.cause().isAboutHomes());
        return isNew ? FeatureLevel.HOME_FOLDERS : FeatureLevel.FIRST;
    }
}
