package io.usher.node.agent;

import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.ObservedSession;
import io.usher.proto.v1.ConnectRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Describes observed sessions to the brokers. The agent asks at every step, so the last list is kept. */
final class InventoryEntries {
    private List<ObservedSession> observed = List.of();
    private Map<String, SessionId> sessionOfKey = Map.of();
    private Map<SessionId, String> arrivals = Map.of();
    private Set<SessionId> takenOver = Set.of();
    private List<ConnectRequest.InventoryEntry> entries = List.of();

    /**
     * @param users by session, the users who are logging on and are not at a desktop yet
     * @param taken the sessions in which a client has replaced another
     */
    List<ConnectRequest.InventoryEntry> of(
            List<ObservedSession> sessions,
            Map<String, SessionId> ids,
            Map<SessionId, String> users,
            Set<SessionId> taken) {
        if (!sessions.equals(observed)
                || !ids.equals(sessionOfKey)
                || !users.equals(arrivals)
                || !taken.equals(takenOver)) {
            observed = sessions;
            sessionOfKey = new HashMap<>(ids);
            arrivals = new HashMap<>(users);
            takenOver = Set.copyOf(taken);
            entries = describe();
        }
        return entries;
    }

    private List<ConnectRequest.InventoryEntry> describe() {
        List<ConnectRequest.InventoryEntry> described = new ArrayList<>();
        Map<SessionId, String> unseen = new TreeMap<>(arrivals);
        for (ObservedSession session : observed) {
            Optional<SessionId> id = Optional.ofNullable(sessionOfKey.get(session.key()));
            // A user who returns to an existing session no longer counts as disconnected.
            boolean isArriving =
                    id.filter(known -> unseen.remove(known) != null).isPresent();
            // The earlier client may have been taken for the new one, and so have ended its arrival.
            boolean isBetweenClients = session.state() == ObservedState.DISCONNECTED
                    && id.filter(takenOver::contains).isPresent();
            described.add(entry(session, id, isArriving || isBetweenClients));
        }
        unseen.forEach((id, user) -> described.add(ConnectRequest.InventoryEntry.newBuilder()
                .setKey(InventoryEntry.ARRIVING_KEY + id)
                .setSession(AgentResourceNames.session(id))
                .setUser(user)
                .setState(ConnectRequest.InventoryEntry.State.STATE_ARRIVING)
                .build()));
        return List.copyOf(described);
    }

    private static ConnectRequest.InventoryEntry entry(
            ObservedSession session, Optional<SessionId> id, boolean isArriving) {
        ConnectRequest.InventoryEntry.State state = switch (session.state()) {
            case ARRIVING, ACTIVE -> ConnectRequest.InventoryEntry.State.STATE_ACTIVE;
            case IDLE -> ConnectRequest.InventoryEntry.State.STATE_IDLE;
            case DISCONNECTED -> ConnectRequest.InventoryEntry.State.STATE_DISCONNECTED;
        };
        return ConnectRequest.InventoryEntry.newBuilder()
                .setKey(session.key())
                .setSession(id.map(AgentResourceNames::session).orElse(""))
                .setUser(session.user().value())
                .setState(isArriving ? ConnectRequest.InventoryEntry.State.STATE_ARRIVING : state)
                .setUnused(session.unused() && !isArriving)
                .build();
    }
}
