package io.usher.core.model.host;

import io.usher.core.model.LogTime;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The inherited settings that are in effect on a host: its own, otherwise those of its pool, otherwise those of the
 * site, otherwise the defaults. A host belongs to exactly one pool, so the result is unique.
 */
public record EffectiveHostPolicy(
        EffectiveValue weight,
        EffectiveValue maxSessions,
        EffectiveValue pendingLogonLimit,
        EffectiveValue lingerSeconds,
        EffectiveValue disconnectedSeconds) {

    /** Weight of a host where none is set. */
    public static final int DEFAULT_WEIGHT = 100;
    /** Seats of a host where none are set; the same default as in the product that Usher is modelled on. */
    public static final int DEFAULT_MAX_SESSIONS = 250;
    /** No limit on pending logons. */
    public static final int DEFAULT_PENDING_LOGON_LIMIT = 0;
    /** No session is logged off by a timeout. */
    public static final int DEFAULT_TIMEOUT_SECONDS = 0;

    /** Determines the settings from the host outwards. */
    public static EffectiveHostPolicy of(HostPolicy host, HostPolicy pool, HostPolicy site) {
        return new EffectiveHostPolicy(
                EffectiveValue.nearest(host.weight(), pool.weight(), site.weight(), DEFAULT_WEIGHT),
                EffectiveValue.nearest(
                        host.maxSessions(), pool.maxSessions(), site.maxSessions(), DEFAULT_MAX_SESSIONS),
                EffectiveValue.nearest(
                        host.pendingLogonLimit(),
                        pool.pendingLogonLimit(),
                        site.pendingLogonLimit(),
                        DEFAULT_PENDING_LOGON_LIMIT),
                EffectiveValue.nearest(
                        host.timeouts().lingerSeconds(),
                        pool.timeouts().lingerSeconds(),
                        site.timeouts().lingerSeconds(),
                        DEFAULT_TIMEOUT_SECONDS),
                EffectiveValue.nearest(
                        host.timeouts().disconnectedSeconds(),
                        pool.timeouts().disconnectedSeconds(),
                        site.timeouts().disconnectedSeconds(),
                        DEFAULT_TIMEOUT_SECONDS));
    }

    /**
     * The same settings with no more seats than the session host supports.
     *
     * @param sessionLimit see {@link Registration#sessionLimit()}
     */
    public EffectiveHostPolicy within(int sessionLimit) {
        if (sessionLimit == 0 || maxSessions.value() <= sessionLimit) {
            return this;
        }
        EffectiveValue seats = new EffectiveValue(sessionLimit, SettingOrigin.SESSION_HOST);
        return new EffectiveHostPolicy(weight, seats, pendingLogonLimit, lingerSeconds, disconnectedSeconds);
    }

    /**
     * When an unattended session, or a prelaunched one that its user has not requested, is to be logged off; empty for
     * never.
     *
     * @param isApplication whether it is of an application rather than a desktop
     */
    public Optional<LogTime> logOffTime(Session session, boolean isApplication) {
        SessionStatus status = session.status();
        if (!status.state().isConfirmed() || session.isLoggingOff()) {
            return Optional.empty();
        }
        Optional<LogTime> left =
                status.state() == SessionState.DISCONNECTED ? Optional.of(status.since()) : Optional.empty();
        Optional<LogTime> unused = isApplication ? earliest(left, status.unusedSince()) : Optional.empty();
        Optional<LogTime> held = session.isPrelaunched() ? Optional.of(session.leaseEnds()) : Optional.empty();
        return earliest(held, earliest(after(left, disconnectedSeconds), after(unused, lingerSeconds)));
    }

    private static Optional<LogTime> after(Optional<LogTime> since, EffectiveValue seconds) {
        return since.filter(time -> seconds.value() > 0).map(time -> time.plus(Duration.ofSeconds(seconds.value())));
    }

    private static Optional<LogTime> earliest(Optional<LogTime> one, Optional<LogTime> other) {
        return Stream.of(one, other).flatMap(Optional::stream).min(LogTime::compareTo);
    }
}
