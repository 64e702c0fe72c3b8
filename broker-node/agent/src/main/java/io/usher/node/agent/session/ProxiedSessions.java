package io.usher.node.agent.session;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The sessions of an agentless host, one for each user, inferred from the connections proxied to it. While a user is
 * connected, their session is active, afterwards disconnected. Connections do not show a log-off, so a session is
 * forgotten after a day without a sign of it, unless the host's own list {@linkplain #reconcile corrects} that.
 * Thread-safe.
 */
public final class ProxiedSessions implements SessionSource {

    private static final Duration REMEMBERED = Duration.ofDays(1);

    /** How long a host may take to list a logon or a disconnect. */
    private static final Duration LIST_DELAY = Duration.ofSeconds(10);

    /** How long a host may go on listing a session that is logging off. */
    private static final Duration LOG_OFF_TIME = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Map<String, Known> sessions = new TreeMap<>();
    private final Map<UserName, Instant> ended = new HashMap<>();
    private NameForm names = NameForm.TO_THE_LETTER;

    private static final class Known {
        private final UserName user;
        private final Instant started;
        private final Set<Connection> connections = new LinkedHashSet<>();

        /** Listed users who connected while this one did, and so may be this one under another name. */
        private final Set<String> aliases = new HashSet<>();

        private Instant lastSeen;
        private Instant lastDeparture = Instant.EPOCH;
        private boolean wasListed;
        private boolean isConnectedDirectly;

        Known(UserName user, Instant now) {
            this.user = user;
            this.started = now;
            this.lastSeen = now;
        }

        boolean isUnseenSince(Instant time) {
            return connections.isEmpty() && lastSeen.isBefore(time);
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

    public ProxiedSessions(InstantSource clock) {
        this.clock = clock;
    }

    /** Adds a disconnected session that the brokers know from another gateway. */
    public synchronized void adopt(String key, UserName user) {
        sessions.putIfAbsent(key, new Known(user, clock.instant()));
    }

    /** A user is connected, until the connection has {@linkplain #left ended}. */
    public synchronized Connection arrived(UserName user) {
        Connection connection = new Connection();
        Known known = sessions.values().stream()
                .filter(session -> names.isSame(session.user, user))
                .findFirst()
                .orElseGet(() -> add(user));
        known.connections.add(connection);
        known.isConnectedDirectly = false;
        return connection;
    }

    private Known add(UserName user) {
        Known known = new Known(user, clock.instant());
        String key = user.value() + "@" + known.started.toEpochMilli();
        sessions.put(
                key.length() <= ObservedSession.MAX_KEY
                        ? key
                        : UUID.randomUUID().toString(),
                known);
        return known;
    }

    /** A connection has ended. */
    public synchronized void left(Connection connection) {
        for (Known known : sessions.values()) {
            if (known.connections.remove(connection)) {
                known.lastDeparture = clock.instant();
                known.lastSeen = known.lastDeparture;
            }
        }
    }

    /**
     * Ends the sessions that the host no longer lists, and adds those that began without the gateway.
     *
     * <p>The host may know a user by another name than the site does. So while there are both sessions that it has
     * never listed and listed users without a session, neither is changed: the user would lose the way back, or take
     * two seats.
     *
     * @param siteNames which names mean the same user
     * @return the number of sessions that remain an estimate for that reason
     */
    public synchronized int reconcile(LoggedOnUsers list, NameForm siteNames) {
        names = siteNames.awaitsDomain() ? inOnlyDomain(list).orElse(siteNames) : siteNames;
        Map<String, Boolean> listed = new HashMap<>();
        list.connected()
                .forEach((user, isConnected) -> listed.merge(names.user(user), isConnected, Boolean::logicalOr));
        sessions.values()
                .removeIf(known -> known.wasListed
                        && !listed.containsKey(names.user(known.user))
                        && known.isUnseenSince(list.asOf()));

        Collection<UserName> unknown = withoutSession(list);
        confirm(listed, list.asOf());
        if (unknown.isEmpty()) {
            sessions.values()
                    .removeIf(known -> !known.wasListed
                            && known.aliases.isEmpty()
                            && known.isUnseenSince(list.asOf().minus(LIST_DELAY)));
            return 0;
        }
        int unlisted = (int)
                sessions.values().stream().filter(known -> !known.wasListed).count();
        if (unlisted == 0) {
            unknown.forEach(
                    user -> add(siteNames.awaitsDomain() ? new UserName(names.user(user)) : names.spelled(user)));
            confirm(listed, list.asOf());
        }
        return unlisted;
    }

    /**
     * Windows lists every user with a domain, which may be just the host's own name. If it is the same for all, and the
     * site has none, it is that of the names without one. The host asks for the password in any case.
     */
    private static Optional<NameForm> inOnlyDomain(LoggedOnUsers list) {
        List<Optional<SiteDomain>> domains = list.connected().keySet().stream()
                .map(user -> SiteDomain.ofUser(user.value()))
                .distinct()
                .toList();
        return domains.size() == 1
                ? domains.getFirst().map(only -> NameForm.distinct(only.aliases()))
                : Optional.empty();
    }

    private Collection<UserName> withoutSession(LoggedOnUsers list) {
        forgetLogOffs(list.asOf());
        Map<String, UserName> users = new TreeMap<>();
        list.connected().keySet().forEach(user -> users.put(names.user(user), user));
        sessions.values().forEach(known -> users.remove(names.user(known.user)));
        ended.keySet().forEach(user -> users.remove(names.user(user)));
        return users.values();
    }

    private void forgetLogOffs(Instant now) {
        ended.values().removeIf(time -> time.plus(LOG_OFF_TIME).isBefore(now));
    }

    private void confirm(Map<String, Boolean> listed, Instant asOf) {
        Set<String> newlyConnected = new HashSet<>();
        for (Known known : sessions.values()) {
            String user = names.user(known.user);
            boolean isDirect = listed.getOrDefault(user, false)
                    && known.connections.isEmpty()
                    && known.lastDeparture.plus(LIST_DELAY).isBefore(asOf);
            if (isDirect && !known.isConnectedDirectly) {
                newlyConnected.add(user);
            }
            known.isConnectedDirectly = isDirect;
            known.aliases.retainAll(listed.keySet());
            if (listed.containsKey(user)) {
                known.wasListed = true;
                known.lastSeen = clock.instant();
            }
        }
        sessions.values().stream()
                .filter(known -> !known.wasListed && !known.connections.isEmpty())
                .forEach(known -> known.aliases.addAll(newlyConnected));
    }

    /** The host's list is no longer available. All sessions stay, but only proxied connections make them active. */
    public synchronized void fallBackToEstimate() {
        sessions.values().forEach(known -> known.isConnectedDirectly = false);
    }

    @Override
    public synchronized List<ObservedSession> observe() {
        Instant oldest = clock.instant().minus(REMEMBERED);
        sessions.values().removeIf(known -> known.isUnseenSince(oldest));
        return sessions.entrySet().stream()
                .map(session -> observed(session.getKey(), session.getValue()))
                .toList();
    }

    private static ObservedSession observed(String key, Known known) {
        boolean isActive = known.isConnectedDirectly || !known.connections.isEmpty();
        ObservedState state = isActive ? ObservedState.ACTIVE : ObservedState.DISCONNECTED;
        return new ObservedSession(key, known.user, state, Optional.empty(), known.started);
    }

    /** Disconnects the user, and forgets the session: only the host itself can end it. */
    @Override
    public void end(String key) {
        closeConnections(key);
        synchronized (this) {
            forgetLogOffs(clock.instant());
            Optional.ofNullable(sessions.remove(key)).ifPresent(known -> ended.put(known.user, clock.instant()));
        }
    }

    @Override
    public void reset(String key) {
        end(key);
    }

    @Override
    public void disconnect(String key) throws SessionSourceException {
        synchronized (this) {
            Known known = sessions.get(key);
            if (known != null && known.isConnectedDirectly) {
                throw new SessionSourceException(
                        SessionSourceException.Kind.UNSUPPORTED,
                        "the user is not connected through a gateway; disconnect them on the host");
            }
        }
        closeConnections(key);
    }

    private void closeConnections(String key) {
        List<Connection> connections;
        synchronized (this) {
            connections = Optional.ofNullable(sessions.get(key))
                    .map(known -> List.copyOf(known.connections))
                    .orElse(List.of());
        }
        connections.forEach(connection -> connection.end.complete(null));
    }
}
