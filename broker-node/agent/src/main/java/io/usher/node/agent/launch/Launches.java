package io.usher.node.agent.launch;

import io.usher.node.agent.launch.PendingLaunches.Pending;
import io.usher.node.agent.session.XDisplay;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Matches admitted tickets with the X servers of their sessions and with the helpers running there. Never blocks. Used
 * by one thread.
 */
public final class Launches implements Closeable {
    /**
     * A new helper waits this long for a ticket that the brokers have not answered. It gives up by itself after 30 s.
     */
    private static final Duration REDEMPTION_TIMEOUT = Duration.ofSeconds(20);
    /** A peer that is not in a session by then is disconnected. A real helper connects again. */
    private static final Duration MATCH_TIMEOUT = Duration.ofSeconds(10);

    /** With subordinate user ids, one user can get past the socket's limit per user. */
    static final int MAX_UNMATCHED = 128;

    private final Host host;
    /** By sessions/{session}. */
    private final Map<String, PendingLaunches> pending = new HashMap<>();
    /** By the host's key of the session. */
    private final Map<String, SessionLaunches> sessions = new HashMap<>();

    private final SessionEnds ends = new SessionEnds();
    private Optional<HelperSocket> socket = Optional.empty();
    private boolean isDesktopPublished = true;

    /** What launches need of the rest of the agent. No method blocks. */
    public interface Host {
        /** Returns the sessions of the host, as an inventory lists them. */
        List<InventoryEntry> entries();

        /** Returns the X servers by the key of their session. A user who is still arriving has none. */
        Map<String, XDisplay> displays();

        /** Whether sessions/{session} has an X server here, or a client that may get one. */
        boolean isPresent(String session);

        /** Whether a user was admitted whose ticket no broker has answered, so that its launch is still unknown. */
        boolean awaitsLaunch();

        /** Lists the sessions again soon. */
        void observe();

        /** Ends a session by force. */
        void reset(String key);

        /** Shows a message in a session. */
        void message(String key, String title, String text);
    }

    /**
     * The client that has presented a ticket.
     *
     * @param awaitsLogon whether its launch has to wait for {@link #loggedOn}
     * @param showsFailures whether it tells the user of a failed launch by itself, as the portal's page does
     */
    public record Client(boolean awaitsLogon, boolean showsFailures) {}

    public Launches(Host host) {
        this.host = host;
    }

    /** Listens for helpers, unless it does already. */
    public void listen(Path path) throws IOException {
        if (socket.filter(HelperSocket::isListening).isEmpty()) {
            close();
            socket = Optional.of(HelperSocket.open(path));
        }
    }

    /**
     * Takes the brokers' answer to an admitted ticket.
     *
     * @param session sessions/{session} of the ticket
     * @param fence identity of the ticket
     * @param now time since boot
     */
    public void admitted(String session, String fence, RedeemResult result, Client client, Duration now) {
        isDesktopPublished = !result.getApplicationsOnly();
        if (result.hasLaunch()) {
            pending.computeIfAbsent(session, first -> new PendingLaunches(now))
                    .add(new Pending(fence, result.getLaunch(), now, client.awaitsLogon(), client.showsFailures()));
        }
        update(now);
    }

    /** The client of a ticket has logged on as the session's user. */
    public void loggedOn(String session, String fence, Duration now) {
        Optional.ofNullable(pending.get(session)).ifPresent(launches -> launches.release(fence));
        update(now);
    }

    /** The client of a ticket has left without having been seen at the session's desktop. */
    public void abandoned(String session, String fence) {
        Optional.ofNullable(pending.get(session)).ifPresent(launches -> launches.discard(fence));
    }

    /**
     * Reads what helpers have sent, and does what is due.
     *
     * @return whether the inventory may have changed
     */
    public boolean poll(Duration now) throws IOException {
        boolean hasNews = socket.isPresent() && socket.get().poll(now);
        if (!hasNews && pending.isEmpty()) {
            return false;
        }
        update(now);
        if (hasNews && !pending.isEmpty()) {
            host.observe(); // The helper may run on an X server that is too new to be listed.
        }
        return true;
    }

    /** Delivers launches to the helpers of the present sessions, and forgets the sessions that have ended. */
    public void update(Duration now) {
        List<HelperConnection> connections =
                socket.map(HelperSocket::connections).orElse(List.of());
        Map<Owner, HelperConnection> helpers = new HashMap<>();
        for (HelperConnection connection : connections) {
            connection
                    .state()
                    .ifPresent(state -> helpers.put(new Owner(connection.user(), state.display()), connection));
        }
        pending.forEach((session, launches) -> launches.track(host.isPresent(session), now));
        Map<String, XDisplay> displays = host.displays();
        Set<HelperConnection> unmatched = new HashSet<>(connections);
        for (InventoryEntry entry : host.entries()) {
            Optional.ofNullable(displays.get(entry.getKey())).ifPresent(display -> {
                Optional<HelperConnection> helper =
                        Optional.ofNullable(helpers.get(new Owner(entry.getUser(), display.number())));
                helper.ifPresent(unmatched::remove);
                update(entry, display, helper, now);
            });
        }
        sessions.forEach((key, session) -> {
            if (!displays.containsKey(key)) {
                session.end(ends, now);
            }
        });
        sessions.keySet().retainAll(displays.keySet());
        pending.values().removeIf(PendingLaunches::isEmpty);
        expire(unmatched, now);
    }

    static void expire(Set<HelperConnection> unmatched, Duration now) {
        unmatched.stream()
                .sorted(Comparator.comparing(HelperConnection::opened).reversed())
                .skip(MAX_UNMATCHED)
                .forEach(HelperConnection::close);
        unmatched.stream()
                .filter(connection -> now.minus(connection.opened()).compareTo(MATCH_TIMEOUT) > 0)
                .forEach(HelperConnection::close);
    }

    /** The kernel names the user, so a helper can only speak for a display of its own user. */
    private record Owner(String user, int display) {}

    private void update(InventoryEntry entry, XDisplay display, Optional<HelperConnection> helper, Duration now) {
        SessionLaunches session = sessions.computeIfAbsent(entry.getKey(), key -> new SessionLaunches(key, host));
        session.connect(entry.getSession(), helper);
        ends.running(entry.getSession());
        Optional.ofNullable(pending.get(entry.getSession()))
                .ifPresent(launches -> session.deliver(launches, display, now));
        boolean mayGetLaunch = host.awaitsLaunch()
                && helper.filter(open -> now.minus(open.opened()).compareTo(REDEMPTION_TIMEOUT) < 0)
                        .isPresent();
        // The desktop for which a launch is held may have ended, and this one is its successor.
        boolean isAnyHeld = Optional.ofNullable(pending.get(entry.getSession()))
                .filter(PendingLaunches::isAnyHeld)
                .isPresent();
        if (!mayGetLaunch && !isAnyHeld) {
            session.finishStart(isDesktopPublished);
        }
    }

    public SessionEnds ends() {
        return ends;
    }

    /** Whether the helper of sessions/{session} is connected, and has reported. */
    public boolean hasHelper(String session) {
        return launchesOf(session).anyMatch(SessionLaunches::hasHelper);
    }

    /** Returns when the user of sessions/{session} last locked the screen, as time since boot. */
    public Optional<Duration> locked(String session) {
        return launchesOf(session).flatMap(found -> found.locked().stream()).max(Comparator.naturalOrder());
    }

    private Stream<SessionLaunches> launchesOf(String session) {
        return host.entries().stream()
                .filter(entry -> entry.getSession().equals(session))
                .flatMap(entry -> Stream.ofNullable(sessions.get(entry.getKey())));
    }

    /** Adds what runs in a session, and what could not be started, to its entry in an inventory. */
    public InventoryEntry describe(InventoryEntry entry) {
        List<Pending> admitted = Optional.ofNullable(pending.get(entry.getSession()))
                .map(PendingLaunches::all)
                .orElse(List.of());
        return Optional.ofNullable(sessions.get(entry.getKey()))
                .map(session -> session.describe(entry, admitted))
                .orElse(entry);
    }

    @Override
    public void close() throws IOException {
        Optional<HelperSocket> open = socket;
        socket = Optional.empty();
        if (open.isPresent()) {
            open.get().close();
        }
    }
}
