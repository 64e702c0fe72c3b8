package io.usher.node.agent;

import io.usher.core.command.ReportInventory;
import io.usher.core.model.host.HostId;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the sessions of a host, regularly and on request. The source is called off the event loop, since it may take
 * time; its result is passed to the loop. While the source fails, the last result stays valid. Safe for use by several
 * threads.
 */
final class Observation {
    private static final Logger LOG = LoggerFactory.getLogger(Observation.class);

    private static final int MAX_PER_USER = 64;

    private final HostId host;
    private final SessionSource source;
    private final Duration interval;
    private final AgentLoop loop;
    private final Consumer<List<ObservedSession>> seen;
    private final AtomicBoolean isLookWaiting = new AtomicBoolean();
    private boolean isSourceFailing;
    private boolean hasSeen;

    /**
     * Creates an observation that has not started.
     *
     * @param interval time from one regular observation to the next
     * @param seen is called on the loop with every result
     */
    Observation(
            HostId host,
            SessionSource source,
            Duration interval,
            AgentLoop loop,
            Consumer<List<ObservedSession>> seen) {
        this.host = host;
        this.source = source;
        this.interval = interval;
        this.loop = loop;
        this.seen = seen;
    }

    /** Starts the regular observations. */
    void start() {
        lookLater(Duration.ZERO);
    }

    /** Observes soon, in addition to the regular schedule; once for all requests made before it begins. */
    void look() {
        if (isLookWaiting.compareAndSet(false, true)) {
            loop.atSource(() -> {
                isLookWaiting.set(false);
                observe();
            });
        }
    }

    private void lookLater(Duration wait) {
        loop.later(() -> loop.atSource(this::observeRegularly), wait);
    }

    private void observeRegularly() {
        try {
            observe();
        } finally {
            lookLater(interval);
        }
    }

    private void observe() {
        try {
            List<ObservedSession> sessions = withinLimit(source.observe());
            loop.execute(() -> {
                isSourceFailing = false;
                hasSeen = true;
                seen.accept(sessions);
            });
        } catch (SessionSourceException e) {
            loop.execute(() -> sourceFailed(e));
        }
    }

    /**
     * Brokers refuse a list that is too long, and the host would be lost. So when one comes near that, as through a
     * user's SSH logins, only the oldest sessions of each user count.
     */
    static List<ObservedSession> withinLimit(List<ObservedSession> sessions) {
        if (sessions.size() <= ReportInventory.MAX_ENTRIES * 3 / 4) {
            return sessions;
        }
        return sessions.stream().collect(Collectors.groupingBy(ObservedSession::user)).values().stream()
                .flatMap(own -> own.stream()
                        .sorted(Comparator.comparing(ObservedSession::started))
                        .limit(MAX_PER_USER))
                .sorted(Comparator.comparing(ObservedSession::key))
                .toList();
    }

    private void sourceFailed(SessionSourceException e) {
        if (!isSourceFailing) {
            isSourceFailing = true;
            String meanwhile = hasSeen
                    ? "the last list stays valid"
                    : "until they can, the host does not register and admits no users";
            LOG.warn("the sessions of host={} cannot be listed; {}", host, meanwhile, e);
        }
    }
}
