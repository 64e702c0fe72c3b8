package io.usher.node.agent.slice;

import io.usher.core.model.host.ObservedState;
import io.usher.node.agent.session.ForwardingSource;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.process.BootClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a {@link Cleanup} when a desktop ends. A session that was ordered to end stays listed until that is done,
 * because brokers report the order as done when the session is gone.
 */
final class CleaningSource implements ForwardingSource {
    private static final Logger LOG = LoggerFactory.getLogger(CleaningSource.class);

    private final SessionSource source;
    private final ControlGroups groups;
    private final Logind logind;
    private final BootClock clock;
    private final Executor threads;
    private final Map<String, Tracked> tracked = new ConcurrentHashMap<>();

    private static final class Tracked {
        final ObservedSession session;
        final Cleanup cleanup;
        private volatile boolean isOrdered;
        private Optional<Duration> started = Optional.empty();

        Tracked(ObservedSession session, Cleanup cleanup) {
            this.session = session;
            this.cleanup = cleanup;
        }
    }

    CleaningSource(SessionSource source, ControlGroups groups, Logind logind, BootClock clock, Executor threads) {
        this.source = source;
        this.groups = groups;
        this.logind = logind;
        this.clock = clock;
        this.threads = threads;
    }

    @Override
    public SessionSource source() {
        return source;
    }

    /** The login of each session that has one, by key. */
    Map<String, Login> logins() {
        Map<String, Login> logins = new HashMap<>();
        tracked.forEach((key, session) -> logins.put(key, session.cleanup.login()));
        return logins;
    }

    @Override
    public synchronized List<ObservedSession> observe() throws SessionSourceException {
        List<ObservedSession> sessions = new ArrayList<>(source.observe());
        Map<String, Long> leaders = source.leaders();
        for (ObservedSession session : sessions) {
            Long leader = leaders.get(session.key());
            if (leader != null && !tracked.containsKey(session.key())) {
                track(session, leader);
            }
        }
        for (Tracked known : List.copyOf(tracked.values())) {
            boolean isGone = !leaders.containsKey(known.session.key());
            // What an SSH login leaves behind is its user's business.
            boolean isDesktop = known.session.display().isPresent() || source.hasDesktopsOnly();
            if (known.cleanup.isForced() || (isGone && isDesktop)) {
                start(known);
            }
            if (isGone && known.isOrdered && isCleaning(known)) {
                sessions.add(ending(known.session));
            } else if (isGone) {
                tracked.remove(known.session.key());
            }
        }
        sessions.sort(Comparator.comparing(ObservedSession::key));
        return sessions;
    }

    private void track(ObservedSession session, long leader) {
        try {
            groups.loginOf(leader)
                    .ifPresent(login -> tracked.put(
                            session.key(), new Tracked(session, new Cleanup(groups, logind, login, leader))));
        } catch (IOException e) {
            LOG.warn("cannot find the login of the session key={}", session.key(), e);
        }
    }

    private void start(Tracked known) {
        if (known.started.isEmpty()) {
            known.started = Optional.of(clock.sinceBoot());
            threads.execute(known.cleanup);
        }
    }

    private boolean isCleaning(Tracked known) {
        return !known.cleanup.isDone()
                && known.started
                        .filter(start -> clock.sinceBoot().minus(start).compareTo(Cleanup.TIME_LIMIT) < 0)
                        .isPresent();
    }

    private static ObservedSession ending(ObservedSession session) {
        return new ObservedSession(
                session.key(), session.user(), ObservedState.DISCONNECTED, Optional.empty(), session.started());
    }

    @Override
    public void end(String key) throws SessionSourceException {
        Optional.ofNullable(tracked.get(key)).ifPresent(known -> known.isOrdered = true);
        source.end(key);
    }

    @Override
    public void reset(String key) throws SessionSourceException {
        Optional.ofNullable(tracked.get(key)).ifPresent(known -> {
            known.isOrdered = true;
            known.cleanup.force();
        });
        source.reset(key);
    }
}
