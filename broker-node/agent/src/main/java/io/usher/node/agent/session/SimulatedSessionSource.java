package io.usher.node.agent.session;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Simulated sessions in memory: one appears when a user arrives, and obeys every request at once. For tests, the demo
 * and load tests. Safe for use by several threads.
 */
public final class SimulatedSessionSource implements SessionSource {
    private static final int MAX_MESSAGES = 1_000;

    private final Map<String, ObservedSession> sessions = new TreeMap<>();
    private final Deque<UserMessage> messages = new ArrayDeque<>();
    private final Runnable restart;
    private long arrivals;

    /** Sessions of a host that cannot be restarted. */
    public SimulatedSessionSource() {
        this(() -> {});
    }

    /**
     * Sessions of a host that can be restarted.
     *
     * @param restart restarts its agent
     */
    public SimulatedSessionSource(Runnable restart) {
        this.restart = restart;
    }

    /**
     * Admits a user: attaches the disconnected session of that user, or begins a new one.
     *
     * @return the key of the session
     */
    public synchronized String arrive(UserName user) {
        Optional<ObservedSession> own = sessions.values().stream()
                .filter(session -> session.user().equals(user))
                .findFirst();
        if (own.isPresent()) {
            change(own.get().key(), ObservedState.ACTIVE);
            return own.get().key();
        }
        String key = "simulated-" + ++arrivals;
        sessions.put(key, new ObservedSession(key, user, ObservedState.ACTIVE, Optional.empty(), Instant.now()));
        return key;
    }

    /** Disconnects a user and keeps the session running. */
    public synchronized void leave(UserName user) {
        ownOf(user).forEach(this::disconnect);
    }

    /** Makes a user idle, or active again. */
    public synchronized void idle(UserName user, boolean isIdle) {
        ownOf(user).forEach(key -> change(key, isIdle ? ObservedState.IDLE : ObservedState.ACTIVE));
    }

    private List<String> ownOf(UserName user) {
        return sessions.values().stream()
                .filter(session -> session.user().equals(user))
                .map(ObservedSession::key)
                .toList();
    }

    @Override
    public synchronized List<ObservedSession> observe() {
        return List.copyOf(sessions.values());
    }

    @Override
    public synchronized void end(String key) {
        sessions.remove(key);
    }

    @Override
    public synchronized void disconnect(String key) {
        change(key, ObservedState.DISCONNECTED);
    }

    @Override
    public void reset(String key) {
        end(key);
    }

    @Override
    public synchronized void message(String key, UserMessage message) throws SessionSourceException {
        ObservedSession session = sessions.get(key);
        if (session == null || session.state() == ObservedState.DISCONNECTED) {
            throw new SessionSourceException(SessionSourceException.Kind.FAILED, "nobody is connected");
        }
        messages.addLast(message);
        if (messages.size() > MAX_MESSAGES) {
            messages.removeFirst();
        }
    }

    /** Returns the latest messages that were shown, the oldest first. */
    public synchronized List<UserMessage> messages() {
        return List.copyOf(messages);
    }

    @Override
    public void reboot() {
        synchronized (this) {
            sessions.clear();
        }
        restart.run();
    }

    /** Returns how many sessions have a client. */
    public synchronized int active() {
        return (int) sessions.values().stream()
                .filter(session -> session.state() != ObservedState.DISCONNECTED)
                .count();
    }

    private void change(String key, ObservedState state) {
        sessions.computeIfPresent(
                key,
                (same, session) ->
                        new ObservedSession(key, session.user(), state, session.clientAddress(), session.started()));
    }
}
