package io.usher.node.agent.idle;

import com.google.common.collect.Comparators;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.process.BootClock;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A desktop with a client, on its way from the last input to a warning and a disconnect. Times are since boot. */
final class IdleDesktop {
    private static final Logger LOG = LoggerFactory.getLogger(IdleDesktop.class);

    private static final Duration MAX_WARNING = Duration.ofMinutes(1);
    private static final Duration MAX_UNTIL_IDLE = Duration.ofMinutes(5);
    /** Each measurement starts a process. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    private final ObservedSession session;
    private final SessionSource source;
    private final BootClock clock;

    /** Connecting counts as input. */
    private Duration lastInput;

    private Duration checkedAt;
    private Optional<Duration> warnedAt = Optional.empty();
    private boolean isFailing;
    private volatile boolean isIdle;

    IdleDesktop(ObservedSession session, SessionSource source, BootClock clock) {
        this.session = session;
        this.source = source;
        this.clock = clock;
        this.lastInput = clock.sinceBoot();
        this.checkedAt = lastInput;
    }

    /** Returns how long before the disconnect its warning comes. */
    static Duration warning(Duration timeout) {
        return Comparators.min(MAX_WARNING, timeout.dividedBy(2));
    }

    private static Duration untilIdle(Duration timeout) {
        return Comparators.min(MAX_UNTIL_IDLE, timeout.dividedBy(2));
    }

    /** The only method that may be called during a check. */
    boolean isIdle() {
        return isIdle;
    }

    Duration nextCheck(Duration timeout) {
        Duration poll = checkedAt.plus(POLL_INTERVAL);
        if (isFailing) {
            return poll;
        }
        return isIdle ? Comparators.min(poll, nextStep(timeout)) : lastInput.plus(untilIdle(timeout));
    }

    private Duration nextStep(Duration timeout) {
        Duration end = lastInput.plus(timeout);
        return warnedAt.map(at -> Comparators.max(end, at.plus(warning(timeout))))
                .orElse(end.minus(warning(timeout)));
    }

    /** Measures, and warns or disconnects if that is due. Blocks. A desktop that cannot be measured may be in use. */
    void check(Duration timeout) {
        checkedAt = clock.sinceBoot();
        try {
            lastInput = Comparators.max(lastInput, checkedAt.minus(source.idleTime(session)));
            isIdle = checkedAt.minus(lastInput).compareTo(untilIdle(timeout)) >= 0;
            warnedAt = warnedAt.filter(at -> at.compareTo(lastInput) > 0);
            if (checkedAt.compareTo(nextStep(timeout)) >= 0) {
                takeStep(timeout);
            }
            isFailing = false;
        } catch (SessionSourceException e) {
            if (!isFailing) {
                LOG.warn("cannot apply the idle timeout to the session key={}: {}", session.key(), e.getMessage());
            }
            isFailing = true;
        }
    }

    private void takeStep(Duration timeout) throws SessionSourceException {
        if (warnedAt.isPresent()) {
            source.disconnect(session.key());
            LOG.info("disconnected the idle session key={} of user='{}'", session.key(), session.user());
            // The user may be back before the next observation.
            lastInput = checkedAt;
            return;
        }
        // Set first: the timeout also holds on a host that cannot show messages.
        warnedAt = Optional.of(checkedAt);
        String text = "You will be disconnected in " + warning(timeout).toSeconds()
                + " seconds because you are inactive. Move the mouse to stay connected.";
        source.message(session.key(), new UserMessage("Are you still there?", text, warning(timeout)));
    }
}
