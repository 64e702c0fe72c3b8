package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.Spans;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The result of an assignment, as a gateway or a client saw it.
 *
 * @param fence of the assignment
 * @param detail what was observed, at most {@value HealthProblem#MAX_DETAIL} characters
 * @param duration of a successful logon, from click to picture
 */
public record ReportLogon(
        SessionId session, Fence fence, LogonOutcome outcome, String detail, Optional<Duration> duration)
        implements Command {

    public static final Duration MAX_DURATION = Duration.ofMinutes(10);

    public ReportLogon {
        Identifier.requireText("detail", detail, HealthProblem.MAX_DETAIL);
        duration = duration.map(ReportLogon::requireDuration);
    }

    /** Returns the duration in whole milliseconds, or throws {@link IllegalArgumentException}. */
    public static Duration requireDuration(Duration duration) {
        if (duration.isNegative() || duration.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(
                    "the duration of a logon must be 0 to 10 minutes, found " + Spans.text(duration));
        }
        return duration.truncatedTo(ChronoUnit.MILLIS);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
