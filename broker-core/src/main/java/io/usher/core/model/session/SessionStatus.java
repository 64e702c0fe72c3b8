package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of a session with its details.
 *
 * @param since when the state began
 * @param hostKey the host's own name for the session; empty until the host reports it
 * @param confirmed when the host first confirmed that the user arrived; empty before
 * @param action pending order to the host
 * @param endReason present exactly when the state is ENDED
 * @param unusedSince since when no application is open in it, where its host can tell
 * @param activeSince of a disconnected session: since when it had been active before
 * @param disconnectedSince of a lost session: since when it had been disconnected before
 */
public record SessionStatus(
        SessionState state,
        LogTime since,
        Optional<String> hostKey,
        Optional<LogPosition> confirmed,
        Optional<SessionAction> action,
        Optional<EndReason> endReason,
        Optional<LogTime> unusedSince,
        @AddedLater(level = 4) Optional<LogTime> activeSince,
        @AddedLater(level = 5) Optional<LogTime> disconnectedSince) {

    /** Longest name that a host may give a session, in characters. */
    public static final int MAX_HOST_KEY = 128;

    /**
     * The longest disconnect after which a session counts as active all along, as when a tab is resized or reloaded.
     */
    private static final Duration BRIEF_DISCONNECT = Duration.ofSeconds(30);

    public SessionStatus {
        hostKey.ifPresent(key -> Identifier.requireText("host's key of a session", key, MAX_HOST_KEY));
        if (endReason.isPresent() != (state == SessionState.ENDED)) {
            throw new IllegalArgumentException("an end reason belongs to ENDED alone, found it with " + state);
        }
    }

    public static SessionStatus pending(LogTime now) {
        return new SessionStatus(
                SessionState.PENDING,
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Changes to another state; staying keeps the time at which the state began. The host has to report anew whether
     * applications are open in it.
     */
    public SessionStatus in(SessionState next, LogTime now) {
        return next == state ? in(next, since, activeSince) : in(next, now, Optional.empty());
    }

    /** Its host is lost. Timeouts continue if the host comes back with the session unchanged. */
    public SessionStatus lost(LogTime now, FeatureLevel level) {
        if (!level.covers(FeatureLevel.CONTINUOUS_TIMEOUTS)) {
            return in(SessionState.LOST, now);
        }
        if (state == SessionState.LOST) {
            return this;
        }
        Optional<LogTime> left = state == SessionState.DISCONNECTED ? Optional.of(since) : Optional.empty();
        return new SessionStatus(
                SessionState.LOST,
                now,
                hostKey,
                confirmed,
                action,
                Optional.empty(),
                unusedSince,
                Optional.empty(),
                left);
    }

    /** Changes to a state that the host reports: a brief disconnect does not interrupt the time of being active. */
    public SessionStatus reported(SessionState next, LogTime now, FeatureLevel level) {
        if (state == SessionState.ACTIVE
                && next == SessionState.DISCONNECTED
                && level.covers(FeatureLevel.QUIET_RECONNECTS)) {
            return in(next, now, Optional.of(since));
        }
        if (next == SessionState.DISCONNECTED && disconnectedSince.isPresent()) {
            return in(next, disconnectedSince.get(), Optional.empty());
        }
        boolean resumes =
                next == SessionState.ACTIVE && activeSince.isPresent() && !now.isAfter(since.plus(BRIEF_DISCONNECT));
        return resumes ? in(next, activeSince.get(), Optional.empty()) : in(next, now);
    }

    private SessionStatus in(SessionState next, LogTime newSince, Optional<LogTime> newActiveSince) {
        return new SessionStatus(
                next,
                newSince,
                hostKey,
                confirmed,
                action,
                Optional.empty(),
                Optional.empty(),
                newActiveSince,
                Optional.empty());
    }

    /** Records the host's report whether applications are open in it. */
    public SessionStatus unusedSince(Optional<LogTime> time) {
        return new SessionStatus(
                state, since, hostKey, confirmed, action, endReason, time, activeSince, disconnectedSince);
    }

    /**
     * The session ended on its host and its user may still arrive: the host's name and confirmation are void, and so is
     * an order to disconnect the client.
     */
    public SessionStatus awaited(LogTime now) {
        SessionStatus pending = pending(now);
        return action.filter(order -> order.kind().endsSession())
                .map(pending::withAction)
                .orElse(pending);
    }

    public SessionStatus ended(EndReason reason, LogTime now) {
        return new SessionStatus(
                SessionState.ENDED,
                now,
                hostKey,
                confirmed,
                Optional.empty(),
                Optional.of(reason),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public SessionStatus withAction(SessionAction newAction) {
        return new SessionStatus(
                state,
                since,
                hostKey,
                confirmed,
                Optional.of(newAction),
                endReason,
                unusedSince,
                activeSince,
                disconnectedSince);
    }

    public SessionStatus withoutAction() {
        return new SessionStatus(
                state,
                since,
                hostKey,
                confirmed,
                Optional.empty(),
                endReason,
                unusedSince,
                activeSince,
                disconnectedSince);
    }

    /** Its host could not end it: the timeouts of an unattended session begin anew. */
    public SessionStatus notEnded(LogTime now) {
        return new SessionStatus(
                state,
                state == SessionState.DISCONNECTED ? now : since,
                hostKey,
                confirmed,
                Optional.empty(),
                endReason,
                unusedSince.map(before -> now),
                Optional.empty(),
                Optional.empty());
    }

    public SessionStatus withHostKey(String key) {
        return new SessionStatus(
                state,
                since,
                Optional.of(key),
                confirmed,
                action,
                endReason,
                unusedSince,
                activeSince,
                disconnectedSince);
    }

    /** Records the host's confirmation of the arrival; only the first one is kept. */
    public SessionStatus confirmedAt(LogPosition position) {
        return confirmed.isPresent()
                ? this
                : new SessionStatus(
                        state,
                        since,
                        hostKey,
                        Optional.of(position),
                        action,
                        endReason,
                        unusedSince,
                        activeSince,
                        disconnectedSince);
    }
}
