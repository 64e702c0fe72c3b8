package io.usher.core.model.pool;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.UserLimit;
import java.time.Duration;
import java.util.Optional;

/**
 * Rules for the sessions of a pool's users.
 *
 * @param oneSessionPerUser whether a user's live session in the pool is always returned instead of a second one
 * @param reconnectMatch how disconnected sessions are matched at a reconnect; empty for the site's setting. Of no
 *     effect with one session per user
 * @param userLimit how many sessions one user may have in the pool
 * @param sessionSharing whether further applications of a user run in the user's session of another application there.
 *     Of no effect with one session per user, where all of them do
 * @param prelaunchHold how long a prelaunched session is held, 1 min to 24 h
 * @param idleTimeout time without input after which a user is disconnected, 10 s to 7 days; empty for no limit
 * @param userQuota what one user may use of a host; empty for the defaults
 */
public record SessionPolicy(
        boolean oneSessionPerUser,
        Optional<ReconnectMatch> reconnectMatch,
        UserLimit userLimit,
        boolean sessionSharing,
        Duration prelaunchHold,
        @AddedLater(level = 5) Optional<Duration> idleTimeout,
        @AddedLater(level = 7) Optional<UserQuota> userQuota) {

    /** How long a prelaunched session is held by default. */
    public static final Duration DEFAULT_PRELAUNCH_HOLD = Duration.ofMinutes(10);

    private static final Duration MIN_HOLD = Duration.ofMinutes(1);
    private static final Duration MAX_HOLD = Duration.ofHours(24);

    /** One session per user, the default. */
    public static final SessionPolicy ONE_PER_USER = new SessionPolicy(true, Optional.empty(), UserLimit.NONE);

    public SessionPolicy {
        requirePrelaunchHold(prelaunchHold);
        idleTimeout.ifPresent(SessionPolicy::requireIdleTimeout);
        userQuota = userQuota.filter(quota -> !quota.equals(UserQuota.DEFAULTS));
    }

    /** A policy without an idle timeout, and with the default quota. */
    public SessionPolicy(
            boolean oneSessionPerUser,
            Optional<ReconnectMatch> reconnectMatch,
            UserLimit userLimit,
            boolean sessionSharing,
            Duration prelaunchHold) {
        this(
                oneSessionPerUser,
                reconnectMatch,
                userLimit,
                sessionSharing,
                prelaunchHold,
                Optional.empty(),
                Optional.empty());
    }

    /** A policy under which every application has a session of its own. */
    public SessionPolicy(boolean oneSessionPerUser, Optional<ReconnectMatch> reconnectMatch, UserLimit userLimit) {
        this(oneSessionPerUser, reconnectMatch, userLimit, false, DEFAULT_PRELAUNCH_HOLD);
    }

    /** Returns a valid hold time of prelaunched sessions, and throws for any other. */
    public static Duration requirePrelaunchHold(Duration hold) {
        Range.require("prelaunch hold time", hold, MIN_HOLD, MAX_HOLD);
        return hold;
    }

    /** Returns a valid idle timeout, and throws for any other. */
    public static Duration requireIdleTimeout(Duration timeout) {
        Range.require("idle timeout", timeout, Duration.ofSeconds(10), Duration.ofDays(7));
        return timeout;
    }
}
