package io.usher.node.agent;

import io.usher.node.agent.session.SessionSource;
import io.usher.node.ticket.HostKey;
import io.usher.proto.v1.ConnectRequest;

/**
 * The message with which an agent registers its host. During the life of an agent, only the limit of the session host
 * changes in it. Used by the loop alone.
 */
final class RegistrationMessage {
    private final ConnectRequest.Register unlimited;
    private final SessionSource sessions;
    private int toldLimit;

    private RegistrationMessage(ConnectRequest.Register unlimited, SessionSource sessions) {
        this.unlimited = unlimited;
        this.sessions = sessions;
    }

    /** Creates the message of an agent that starts: its key distinguishes it from every other agent of the host. */
    static RegistrationMessage of(AgentSettings.ProposedHost host, HostKey key, Agent.Parts parts) {
        return new RegistrationMessage(
                ConnectRequest.Register.newBuilder()
                        .setHostId(host.id().value())
                        .setPool(AgentResourceNames.pool(host.pool().value()))
                        .setAgentInstance(key.instance())
                        .setEndpoint(host.endpoint())
                        .setWeight(host.weight())
                        .setMaxSessions(host.maxSessions())
                        .mergeFrom(parts.questions().capabilities())
                        .build(),
                parts.sessions());
    }

    /** Returns the message to send now. */
    ConnectRequest message() {
        toldLimit = sessions.sessionLimit();
        return ConnectRequest.newBuilder()
                .setRegister(unlimited.toBuilder().setSessionLimit(toldLimit))
                .build();
    }

    /** Whether the limit of the session host differs from the one that the brokers know. */
    boolean isOutdated() {
        return sessions.sessionLimit() != toldLimit;
    }
}
