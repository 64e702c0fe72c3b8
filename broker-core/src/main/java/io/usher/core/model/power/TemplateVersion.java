package io.usher.core.model.power;

import io.usher.core.model.LogTime;
import java.util.Optional;

/**
 * One version of a pool's template.
 *
 * @param number from 1
 * @param failure of its latest clone, with the number of failed clones in a row
 */
public record TemplateVersion(int number, Machine template, Optional<PowerFailure> failure) {
    private static final int MAX_FAILURES = 3;

    /** Whether so many clones have failed in a row that it gets only one at a time, with pauses. */
    public boolean isFailing() {
        return failure.filter(latest -> latest.count() >= MAX_FAILURES).isPresent();
    }

    /** Waiting users keep the pause short, since an outage of the hypervisor may have ended. */
    public boolean isPaused(LogTime now, boolean usersWait) {
        return isFailing()
                && failure.map(latest -> usersWait ? latest.shortestPauseEnds() : latest.pauseEnds())
                        .orElseThrow()
                        .isAfter(now);
    }

    TemplateVersion withoutFailure() {
        return new TemplateVersion(number, template, Optional.empty());
    }

    TemplateVersion failed(PowerAction action, String reason, LogTime now) {
        int count = Math.min(failure.map(PowerFailure::count).orElse(0) + 1, PowerFailure.MAX_COUNT);
        return new TemplateVersion(number, template, Optional.of(new PowerFailure(action, reason, now, count)));
    }
}
