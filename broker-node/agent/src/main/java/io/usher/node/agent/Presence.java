package io.usher.node.agent;

import static io.usher.core.model.host.InventoryEntry.ARRIVING_KEY;

import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.agent.session.XrdpStatus;
import io.usher.node.ticket.Fingerprint;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse.Binding;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * Tracks the users on the host: the sessions that its source lists, the site's sessions that these correspond to, and
 * the admitted users who have no session yet. These are reported as arriving; otherwise the brokers would consider them
 * gone. Used by the loop alone.
 */
final class Presence {
    /** A desktop whose user has left before it was ready appears within this time, or hardly ever. */
    private static final Duration LATE_DESKTOP = Duration.ofSeconds(5);

    /** Each client takes one of the listener's connections and a process of xrdp, even before its logon. */
    static final int MAX_CLIENTS = 16;

    private final Duration arrivalLimit;
    private final Map<String, SessionId> sessionOfKey = new HashMap<>();
    private final InventoryEntries inventory = new InventoryEntries();
    private final Map<SessionId, Arrival> arrivals = new TreeMap<>();
    private final ConnectedClients connected = new ConnectedClients();

    /** The sessions whose client may connect again with its .rdp file. */
    private final Set<SessionId> expectedBack = new TreeSet<>();

    /** The sessions/{session} for which a portal has prepared a logon and has not connected yet. */
    private final Set<String> portalLogons = Collections.newSetFromMap(CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .<String, Boolean>build()
            .asMap());

    private Optional<List<ObservedSession>> observed = Optional.empty();

    private final Map<SessionId, UnnamedArrival> unnamed = new TreeMap<>();
    private final NameCheck check;
    private NameForm names = NameForm.TO_THE_LETTER;

    /** When each desktop without an arrived user was first seen, by key. */
    private final Map<String, Duration> unknownSessions = new TreeMap<>();

    private boolean isClosed;

    private record UnnamedArrival(Fingerprint user, Duration until) {}

    static Presence of(AgentSettings settings) {
        return new Presence(
                settings.timing().arrival(), new NameCheck(settings.host().id()));
    }

    Presence(Duration arrivalLimit, NameCheck check) {
        this.arrivalLimit = arrivalLimit;
        this.check = check;
    }

    /** Sets the site's rule on which names mean the same user. */
    void name(NameForm announced) {
        names = announced;
    }

    NameForm names() {
        return names;
    }

    /** Returns the desktop of sessions/{session}, if it has one already. */
    Optional<ObservedSession> desktop(String session) {
        return observed.stream()
                .flatMap(List::stream)
                .filter(desktop -> Optional.ofNullable(sessionOfKey.get(desktop.key()))
                        .filter(id -> AgentResourceNames.session(id).equals(session))
                        .isPresent())
                .findFirst();
    }

    /** Records an admitted user, whose desktop may exist already if the brokers' answer came late. */
    void arrived(SessionId session, String user, Duration now) {
        arrivals.put(session, new Arrival(user, now, now, sessionOfKey.containsValue(session)));
        observed.stream().flatMap(List::stream).forEach(this::bindToArrival);
    }

    /**
     * Records that a client is connected, whose user may take any time to log on.
     *
     * @return completes when the client has to be closed
     */
    CompletionStage<Void> connected(SessionId session) {
        return connected.add(session);
    }

    /**
     * Closes the clients that are on their way to a desktop. The session host cannot disconnect them yet. If the
     * desktop ends, it would keep them at an error or logon window, and the session would last as long as they stay.
     */
    void closeArrivingClients(SessionId session) {
        if (sessionOfKey.containsValue(session) && arrivals.remove(session) != null) {
            closeClients(session);
        }
    }

    /** Returns whether a session can take another client. Those that it has make way for an authenticated user. */
    boolean makeRoom(SessionId session) {
        boolean isFull = connected.count(session) >= MAX_CLIENTS;
        if (isFull && portalLogons.contains(AgentResourceNames.session(session))) {
            connected.supersede(session);
            return true;
        }
        return !isFull;
    }

    void closeClients(SessionId session) {
        connected.close(session);
    }

    /**
     * Has the next client of sessions/{session} close the present ones, since a portal has authenticated its user. xrdp
     * would close them too, but then waits two seconds for its channel server. A ticket alone is not enough: anybody
     * can get one by a user's name.
     */
    void expectPortalLogon(String session) {
        portalLogons.add(session);
        desktop(session)
                .map(desktop -> sessionOfKey.get(desktop.key()))
                .filter(connected::contains)
                .ifPresent(connected::supersede);
    }

    boolean expectsPortalLogon(String session) {
        return portalLogons.contains(session);
    }

    /** Returns, once, whether a portal has prepared a logon to sessions/{session}. */
    boolean takePortalLogon(String session) {
        return portalLogons.remove(session);
    }

    /** Sets whether the host takes no new desktops, whatever the brokers have assigned. */
    void setClosed(boolean closed) {
        isClosed = closed;
    }

    boolean isClosedTo(SessionId session) {
        return isClosed && !isHere(session);
    }

    /** Whether xrdp would start a second desktop instead of reconnecting the user to that of the session. */
    boolean isOrphaned(SessionId session, XrdpStatus xrdp) {
        return xrdp.orphans().keySet().stream().map(sessionOfKey::get).anyMatch(session::equals);
    }

    /** The same as {@link #closeArrivingClients} for the desktop with this key. */
    void closeClientsArrivingAt(String key) {
        Optional.ofNullable(sessionOfKey.get(key)).ifPresent(this::closeArrivingClients);
    }

    /** Records that a client has disconnected: from now on its desktop has to appear within the time limit. */
    void left(SessionId session, Duration now) {
        connected.remove(session);
        arrivals.computeIfPresent(session, (same, arrival) -> arrival.leftAt(now));
        if (!connected.contains(session)) {
            // No inventory is sent while a user's name is unknown, and a user who has left is not worth a long wait.
            unnamed.computeIfPresent(
                    session, (same, arrival) -> new UnnamedArrival(arrival.user(), now.plus(LATE_DESKTOP)));
        }
    }

    /** Records that an admitted client will get no desktop, unless another client of the session is connected. */
    void cameToNothing(SessionId session) {
        if (connected.count(session) <= 1) {
            arrivals.remove(session);
            unnamed.remove(session);
        }
    }

    /** Sets whether a client may connect again. Until then a session without a desktop keeps its seat. */
    void expectBack(SessionId session, boolean isExpected) {
        if (isExpected) {
            expectedBack.add(session);
        } else {
            expectedBack.remove(session);
        }
    }

    /** Whether a session has no desktop yet, and is kept for a client that may connect again. */
    boolean isExpectedBack(SessionId session) {
        return expectedBack.contains(session) && !sessionOfKey.containsValue(session);
    }

    /** Whether the session has a desktop here, or a client that may get one. */
    boolean isHere(SessionId session) {
        return connected.contains(session) || sessionOfKey.containsValue(session);
    }

    /**
     * Records an admitted user of whom only the ticket is known, which does not contain the name. The name will be that
     * of the user's session when it appears; until then, or until it is certain that none will, no inventory would be
     * correct.
     */
    void arrivedUnnamed(SessionId session, Fingerprint user, Duration now) {
        Duration wait = connected.contains(session) ? arrivalLimit : LATE_DESKTOP;
        unnamed.put(session, new UnnamedArrival(user, now.plus(wait)));
        nameArrivals();
    }

    /** Whether there is an admitted user whom no inventory can report yet. */
    boolean isAnyUnnamed() {
        return !unnamed.isEmpty();
    }

    /** Whether a user was admitted who has not been seen at a desktop yet. */
    boolean isArriving(SessionId session) {
        return arrivals.containsKey(session);
    }

    /**
     * Whether an admitted user cannot have a desktop: since the admission, no desktop without an arrived user has
     * appeared. Such a desktop could be the user's under another name, as with a domain.
     */
    boolean isWithoutDesktop(SessionId session) {
        Arrival arrival = arrivals.get(session);
        return arrival != null
                && !isHere(session)
                && unknownSessions.values().stream().noneMatch(seen -> seen.compareTo(arrival.at()) >= 0);
    }

    boolean hasArrivedBy(SessionId session, Duration time) {
        Arrival arrival = arrivals.get(session);
        return arrival != null && arrival.at().compareTo(time) <= 0;
    }

    /** Whether the session host has logged an event for an admitted user since the admission. */
    boolean isLoggedSinceArrival(SessionId session, Map<String, Duration> events) {
        Arrival arrival = arrivals.get(session);
        return arrival != null
                && events.entrySet().stream()
                        .filter(user -> user.getValue().compareTo(arrival.at()) >= 0)
                        .anyMatch(user ->
                                names.user(NameForm.lowerCase(user.getKey())).equals(names.user(arrival.user())));
    }

    /** Returns the X servers of the sessions that have one, by key. */
    Map<String, XDisplay> displays() {
        Map<String, XDisplay> displays = new TreeMap<>();
        for (ObservedSession session : observed.orElse(List.of())) {
            session.display().ifPresent(display -> displays.put(session.key(), display));
        }
        return displays;
    }

    /** Whether a key is that of an arrival, which the source does not know. */
    static boolean isOfArrival(String key) {
        return key.startsWith(ARRIVING_KEY);
    }

    /** Applies what the source lists, and forgets what has ended. Of sessions with the same key the first counts. */
    void observe(List<ObservedSession> shown, Duration now) {
        if (arrivals.isEmpty() && unnamed.isEmpty() && observed.equals(Optional.of(shown))) {
            return;
        }
        Set<String> keys = new HashSet<>();
        // Brokers reject an inventory with a duplicate key, and the host would be lost.
        List<ObservedSession> sessions =
                shown.stream().filter(session -> keys.add(session.key())).toList();
        observed = Optional.of(sessions);
        sessionOfKey.keySet().retainAll(keys);
        nameArrivals();
        check.look(
                names,
                arrivals.values().stream().map(Arrival::user).toList(),
                sessions.stream().map(ObservedSession::user).toList());
        for (ObservedSession session : sessions) {
            bindToArrival(session);
            SessionId known = sessionOfKey.get(session.key());
            if (known != null && session.state() != ObservedState.DISCONNECTED) {
                arrivals.remove(known);
            }
        }
        unknownSessions.keySet().retainAll(keys);
        keys.stream()
                .filter(key -> !sessionOfKey.containsKey(key))
                .forEach(key -> unknownSessions.putIfAbsent(key, now));
        arrivals.entrySet()
                .removeIf(arrival -> now.minus(arrival.getValue().since()).compareTo(arrivalLimit) > 0
                        && !connected.contains(arrival.getKey())
                        && !isExpectedBack(arrival.getKey()));
        // A user who returns and logs off between two observations is never seen at the desktop.
        arrivals.entrySet()
                .removeIf(arrival -> arrival.getValue().hasReturnedAndLeft()
                        && !isHere(arrival.getKey())
                        && !isExpectedBack(arrival.getKey()));
        unnamed.values().removeIf(arrival -> now.compareTo(arrival.until()) > 0);
    }

    /** Applies the brokers' answer on which session belongs to each key. */
    void bind(List<Binding> bindings) {
        for (Binding binding : bindings) {
            if (sessionOfKey.containsKey(binding.getKey()) || unknownSessions.containsKey(binding.getKey())) {
                sessionOfKey.put(binding.getKey(), AgentResourceNames.session(binding.getSession()));
            }
        }
    }

    /** Whether the sessions have been listed at all; an earlier inventory would end every session. */
    boolean isKnown() {
        return observed.isPresent();
    }

    int size() {
        return entries().size();
    }

    /** Returns the inventory. */
    List<ConnectRequest.InventoryEntry> entries() {
        return inventory.of(
                observed.orElse(List.of()),
                sessionOfKey,
                Maps.transformValues(arrivals, Arrival::user),
                connected.takenOver());
    }

    private void nameArrivals() {
        unnamed.keySet().removeIf(sessionOfKey::containsValue);
        if (unnamed.isEmpty()) {
            return;
        }
        for (ObservedSession session : observed.orElse(List.of())) {
            Fingerprint user = Fingerprint.of(form(session));
            unnamed.entrySet().stream()
                    .filter(arrival -> arrival.getValue().user().equals(user))
                    .filter(arrival -> !sessionOfKey.containsKey(session.key()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .ifPresent(id -> {
                        sessionOfKey.put(session.key(), id);
                        unnamed.remove(id);
                    });
        }
    }

    /**
     * A session without a known name is the one for which its user arrived, whether or not the client is attached
     * already: reported without its name, it would count as another session of the user.
     */
    private void bindToArrival(ObservedSession session) {
        if (sessionOfKey.containsKey(session.key())) {
            return;
        }
        String user = form(session);
        Optional<SessionId> own = arrivals.entrySet().stream()
                .filter(arrival -> names.user(arrival.getValue().user()).equals(user))
                .map(Map.Entry::getKey)
                .filter(id -> !sessionOfKey.containsValue(id))
                .findFirst();
        own.ifPresent(id -> sessionOfKey.put(session.key(), id));
    }

    /** Returns the user's name in the form in which brokers compare names. */
    private String form(ObservedSession session) {
        return names.user(NameForm.lowerCase(session.user().value()));
    }
}
