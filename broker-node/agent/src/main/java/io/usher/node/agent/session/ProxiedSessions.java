package io.usher.node.agent.session;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The sessions of an agentless host, inferred from the connections proxied to it. While a user is connected, their
 * session is active, afterwards disconnected. Whether the user has logged off cannot be known, so a session is
 * forgotten when its user has stayed away for a day. Safe for use by several threads.
 */
public final class ProxiedSessions implements SessionSource {

    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Clock clock;
    private final Map<String, Known> sessions = new TreeMap<>();

    /**
     * A session.
     *
     * @param connections of its user
     * @param since when the first of them came, or the last one went
     */
    private record Known(UserName user, Instant since, Set<Connection> connections) {

        boolean isOver(Instant now) {
            return connections.isEmpty() && since.plus(REMEMBERED).isBefore(now);
        }
    }

    /** A connection of a user. */
    public static final class Connection {
        private final CompletableFuture<Void> end = new CompletableFuture<>();

        private Connection() {}

        /** Completes when the connection has to end. */
        public CompletionStage<Void> end() {
            return end;
        }
    }

    public ProxiedSessions(Clock clock) {
        this.clock = clock;
    }

    /** Adds a disconnected session that the brokers know from another gateway. */
    public synchronized void adopt(String key, UserName user) {
        sessions.putIfAbsent(key, new Known(user, clock.instant(), new LinkedHashSet<>()));
    }

    /** A user is connected, until the connection has {@linkplain #left ended}. */
    public synchronized Connection arrived(UserName user) {
        Connection connection = new Connection();
        Instant now = clock.instant();
        Known known = own(user)
                .orElseGet(() -> sessions.computeIfAbsent(
                        user.value() + "@" + now.toEpochMilli(), key -> new Known(user, now, new LinkedHashSet<>())));
        known.connections().add(connection);
        return connection;
    }

    private Optional<Known> own(UserName user) {
        return sessions.values().stream()
                .filter(session -> session.user().equals(user))
                .findFirst();
    }

    /** A connection has ended. */
    public synchronized void left(Connection connection) {
        sessions.replaceAll((key, known) -> known.connections().remove(connection)
                ? new Known(known.user(), clock.instant(), known.connections())
                : known);
    }

    @Override
    public synchronized List<ObservedSession> observe() {
        Instant now = clock.instant();
        sessions.values().removeIf(known -> known.isOver(now));
        return sessions.entrySet().stream()
                .map(session -> observed(session.getKey(), session.getValue()))
                .toList();
    }

    private static ObservedSession observed(String key, Known known) {
        ObservedState state = known.connections().isEmpty() ? ObservedState.DISCONNECTED : ObservedState.ACTIVE;
        return new ObservedSession(key, known.user(), state, Optional.empty(), known.since());
    }

    /** Disconnects the user, and forgets the session: only the host itself can end it. */
    @Override
    public void end(String key) {
        disconnect(key);
        synchronized (this) {
            sessions.remove(key);
        }
    }

    @Override
    public void reset(String key) {
        end(key);
    }

    @Override
    public void disconnect(String key) {
        List<Connection> connections;
        synchronized (this) {
            connections = Optional.ofNullable(sessions.get(key))
                    .map(known -> List.copyOf(known.connections()))
                    .orElse(List.of());
        }
        connections.forEach(connection -> connection.end.complete(null));
    }
}
