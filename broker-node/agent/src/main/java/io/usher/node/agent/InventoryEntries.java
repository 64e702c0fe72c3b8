package io.usher.node.agent;

import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.ObservedSession;
import io.usher.proto.v1.ConnectRequest;
import java.util.Optional;

/** Describes observed sessions to the brokers. */
final class InventoryEntries {
    private InventoryEntries() {}

    static ConnectRequest.InventoryEntry of(ObservedSession session, Optional<SessionId> id, boolean isArriving) {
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
