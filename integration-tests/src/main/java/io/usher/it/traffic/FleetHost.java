package io.usher.it.traffic;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.UserName;
import io.usher.it.history.LeaseRenewal;
import io.usher.it.history.Stay;
import io.usher.node.agent.Agent;
import io.usher.node.agent.Entry;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.SimulatedSessionSource;
import io.usher.node.agent.session.UserMessage;
import io.usher.proto.v1.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A host with a real agent and simulated sessions. Records the users who were really on it, independently of the
 * brokers. Thread-safe.
 */
public final class FleetHost implements SessionSource {

    private final String name;
    private final HostLine line;
    private final SimulatedSessionSource sessions = new SimulatedSessionSource();
    private final List<Stay> stays = new ArrayList<>();
    /** Index in the list of stays of the present owner of a key. */
    private final Map<String, Integer> current = new ConcurrentHashMap<>();

    private final Agent agent;

    FleetHost(String name, HostLine line, Function<FleetHost, Agent> agent) {
        this.name = name;
        this.line = line;
        this.agent = agent.apply(this);
    }

    /** Its id. */
    public String name() {
        return name;
    }

    Agent agent() {
        return agent;
    }

    int active() {
        return sessions.active();
    }

    /** A user connects with an assignment. */
    public CompletionStage<Entry> arrive(String user, Assignment assignment) {
        return agent.admit(assignment.getTicket()).thenApply(entry -> {
            if (entry instanceof Entry.Granted granted) {
                letIn(granted.user().orElse(user), assignment);
                agent.look();
            }
            return entry;
        });
    }

    /** A user connects, but the session host does not answer. */
    public void turnAway(Assignment assignment) {
        agent.clients().turnAway(assignment.getTicket());
    }

    private synchronized void letIn(String user, Assignment assignment) {
        String key = sessions.arrive(new UserName(user));
        current.put(key, stays.size());
        stays.add(new Stay(
                name,
                user,
                assignment.getSession(),
                LogPosition.parse(assignment.getFence()),
                System.nanoTime(),
                OptionalLong.empty()));
    }

    /** The user's client disconnects and the session keeps running. */
    public void leave(String user) {
        sessions.leave(new UserName(user));
        agent.look();
    }

    /** The user logs off. */
    public void logOff(String user) {
        keyOf(user).ifPresent(this::end);
        agent.look();
    }

    /** Users who have a session here. */
    public List<String> users() {
        return sessions.observe().stream()
                .map(session -> session.user().value())
                .toList();
    }

    /** Address of the broker with which the host is registered; empty while it is with none. */
    public Optional<String> broker() {
        return agent.status().toCompletableFuture().join().broker();
    }

    /** Disconnects the host from the network; its agent keeps trying to reconnect. */
    public void cutOff() {
        line.cut();
    }

    /** Reconnects the host to the network. */
    public void reconnect() {
        line.mend();
    }

    /** Returns the admitted users, with their times. */
    public synchronized List<Stay> stays() {
        return List.copyOf(stays);
    }

    /** Returns the renewals of the lease. */
    public List<LeaseRenewal> renewals() {
        return line.renewals();
    }

    @Override
    public List<ObservedSession> observe() {
        return sessions.observe();
    }

    @Override
    public synchronized void end(String key) {
        sessions.end(key);
        Integer place = current.remove(key);
        if (place != null) {
            Stay stay = stays.get(place);
            stays.set(
                    place,
                    new Stay(
                            stay.host(),
                            stay.user(),
                            stay.session(),
                            stay.fence(),
                            stay.from(),
                            OptionalLong.of(System.nanoTime())));
        }
    }

    @Override
    public void disconnect(String key) {
        sessions.disconnect(key);
    }

    @Override
    public void reset(String key) {
        end(key);
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        sessions.message(key, message);
    }

    /** Returns the messages that were shown to users, the oldest first. */
    public List<UserMessage> messages() {
        return sessions.messages();
    }

    private Optional<String> keyOf(String user) {
        return sessions.observe().stream()
                .filter(session -> session.user().value().equals(user))
                .map(ObservedSession::key)
                .findFirst();
    }
}
