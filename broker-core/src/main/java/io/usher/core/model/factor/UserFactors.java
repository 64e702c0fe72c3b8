package io.usher.core.model.factor;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.UserName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The second factors of one user. The record stays after a reset, so that there is no second first use.
 *
 * @param id position of the command that first recorded the user
 * @param wrongCodes since the latest factor that was accepted
 * @param lockedUntil no code is accepted before
 */
public record UserFactors(
        LogPosition id,
        UserName user,
        List<Factor> factors,
        int wrongCodes,
        LogTime lockedUntil,
        Optional<EnrollmentLink> link) {

    private static final int FREE_ATTEMPTS = 5;
    private static final Duration FIRST_LOCK = Duration.ofSeconds(30);
    /** To 8.5 hours: three guesses a day, each of which fits three of a million codes. */
    private static final int MAX_DOUBLINGS = 10;

    public UserFactors {
        factors = List.copyOf(factors);
    }

    /** A user without factors. */
    public static UserFactors none(LogPosition id, UserName user) {
        return new UserFactors(id, user, List.of(), 0, new LogTime(0), Optional.empty());
    }

    public List<Factor> of(FactorKind kind) {
        return factors.stream().filter(factor -> factor.kind() == kind).toList();
    }

    /** The user with these factors, and neither wrong codes nor a link. */
    public UserFactors with(List<Factor> changed) {
        return new UserFactors(id, user, changed, 0, new LogTime(0), Optional.empty());
    }

    /** The user with nothing but a link. */
    public UserFactors reset(Optional<EnrollmentLink> next) {
        return new UserFactors(id, user, List.of(), 0, new LogTime(0), next);
    }

    public UserFactors afterWrongCode(LogTime now) {
        int wrong = wrongCodes + 1;
        LogTime until = wrong < FREE_ATTEMPTS
                ? lockedUntil
                : now.plus(
                        Duration.ofSeconds(FIRST_LOCK.toSeconds() << Math.min(wrong - FREE_ATTEMPTS, MAX_DOUBLINGS)));
        return new UserFactors(id, user, factors, wrong, until, link);
    }
}
