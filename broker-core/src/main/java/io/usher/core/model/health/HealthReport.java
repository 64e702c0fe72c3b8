package io.usher.core.model.health;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import java.util.List;

/**
 * What an agent knows about the health of its host.
 *
 * @param problems all checks that fail, at most {@value #MAX_PROBLEMS}
 * @param logons since the previous report, the oldest first, at most {@value #MAX_LOGONS}
 */
public record HealthReport(
        List<HealthProblem> problems,
        List<LogonResult> logons,
        @AddedLater(level = 7) HostFindings findings) {

    public static final int MAX_PROBLEMS = 8;
    public static final int MAX_LOGONS = 256;

    public HealthReport {
        problems = List.copyOf(problems);
        logons = List.copyOf(logons);
        Range.require("number of health problems", problems.size(), 0, MAX_PROBLEMS);
        Range.require("number of logon results", logons.size(), 0, MAX_LOGONS);
    }

    /** A report without findings. */
    public HealthReport(List<HealthProblem> problems, List<LogonResult> logons) {
        this(problems, logons, HostFindings.NONE);
    }

    /** The feature level from which a log may hold it. */
    public FeatureLevel needs() {
        boolean isNew = !findings.equals(HostFindings.NONE)
                || problems.stream().anyMatch(problem -> problem.cause().isAboutHomes());
        return isNew ? FeatureLevel.HOME_FOLDERS : FeatureLevel.FIRST;
    }
}
