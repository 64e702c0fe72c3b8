package io.usher.node.agent.health;

import static io.usher.core.model.health.HealthProblem.MAX_DETAIL;

import io.usher.core.model.Identifier;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.HealthProblem.Cause;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the results of one check into a problem that does not come and go with each run. One failure is a problem, and
 * only several passes in a row end it.
 */
final class CheckHistory {
    private static final Logger LOG = LoggerFactory.getLogger(CheckHistory.class);
    private static final int PASSES = 3;

    /** A check that begins to fail this often within the window is flapping. */
    private static final int FLAPS = 3;

    private static final Duration FLAP_WINDOW = Duration.ofMinutes(10);

    /** About a minute. */
    private static final int PASSES_AFTER_FLAPPING = 30;

    /** An administrator's restart, setup or mount ends these for certain. */
    private static final Set<Cause> ENDED_BY_ONE_PASS = Set.of(
            Cause.CAUSE_RDP_SERVER_DOWN,
            Cause.CAUSE_SESSION_MANAGER_DOWN,
            Cause.CAUSE_NOT_SET_UP,
            Cause.CAUSE_NOT_MOUNTED);

    private final String name;
    private final Deque<Duration> flaps = new ArrayDeque<>();
    private Optional<HealthProblem> problem = Optional.empty();
    private boolean isFlapping;
    private int passes = 1;

    CheckHistory(String name) {
        this.name = name;
    }

    Optional<HealthProblem> problem() {
        return problem;
    }

    void add(CheckResult result, Duration now) {
        result.cause().ifPresentOrElse(cause -> failed(cause, result.detail(), now), this::passed);
    }

    private void failed(Cause cause, String detail, Duration now) {
        if (passes > 0 && !ENDED_BY_ONE_PASS.contains(cause)) {
            flaps.removeIf(earlier -> now.minus(earlier).compareTo(FLAP_WINDOW) > 0);
            flaps.add(now);
        }
        passes = 0;
        boolean beginsFlapping = !isFlapping && flaps.size() >= FLAPS && !ENDED_BY_ONE_PASS.contains(cause);
        // The first detail of a cause stays: one that changes with each run would write to the site's log each time.
        if (beginsFlapping || !problem.map(HealthProblem::getCause).equals(Optional.of(cause))) {
            isFlapping |= beginsFlapping;
            String text = isFlapping ? "a check is flapping: " + detail : detail;
            problem = Optional.of(HealthProblem.newBuilder()
                    .setCause(cause)
                    .setDetail(Identifier.sanitizeText(text, MAX_DETAIL))
                    .build());
            LOG.warn("the health check '{}' fails: {}", name, text);
        }
    }

    private void passed() {
        passes = Math.min(passes + 1, PASSES_AFTER_FLAPPING);
        if (problem.isPresent() && passes >= passesNeeded(problem.get().getCause())) {
            problem = Optional.empty();
            isFlapping = false;
            LOG.info("the health check '{}' passes again", name);
        }
    }

    private int passesNeeded(Cause cause) {
        if (isFlapping) {
            return PASSES_AFTER_FLAPPING;
        }
        return ENDED_BY_ONE_PASS.contains(cause) ? 1 : PASSES;
    }
}
