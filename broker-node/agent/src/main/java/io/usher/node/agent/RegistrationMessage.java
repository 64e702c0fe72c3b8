package io.usher.node.agent;

import io.usher.node.agent.session.SessionSource;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.ticket.HostKey;
import io.usher.proto.v1.ConnectRequest;
import java.util.function.Supplier;

/**
 * The message with which an agent registers its host. During the life of an agent, only the endpoint, the limit of the
 * session host and the state of the session helper change in it. Used by the loop alone.
 */
final class RegistrationMessage {
    private final ConnectRequest.Register constant;
    private final Supplier<String> endpoint;
    private final SessionSource sessions;
    private final SessionHelpers helpers;
    private ConnectRequest.Register sent = ConnectRequest.Register.getDefaultInstance();

    private RegistrationMessage(
            ConnectRequest.Register constant,
            Supplier<String> endpoint,
            SessionSource sessions,
            SessionHelpers helpers) {
        this.constant = constant;
        this.endpoint = endpoint;
        this.sessions = sessions;
        this.helpers = helpers;
    }

    /** Creates the message of an agent that starts: its key distinguishes it from every other agent of the host. */
    static RegistrationMessage of(
            AgentSettings.ProposedHost host, HostKey key, Agent.Parts parts, SessionHelpers helpers) {
        return new RegistrationMessage(
                ConnectRequest.Register.newBuilder()
                        .setHostId(host.id().value())
                        .setPool(AgentResourceNames.pool(host.pool().value()))
                        .setAgentInstance(key.instance())
                        .setWeight(host.weight())
                        .setMaxSessions(host.maxSessions())
                        .setAcceptsFileTickets(true)
                        .setAgentVersion(BuildVersion.text())
                        .mergeFrom(parts.questions().capabilities())
                        .build(),
                host.endpoint(),
                parts.sessions(),
                helpers);
    }

    /** Returns the message to send now. */
    ConnectRequest message() {
        sent = current();
        return ConnectRequest.newBuilder().setRegister(sent).build();
    }

    /** Whether the host has changed since the brokers got the message. */
    boolean isOutdated() {
        return !current().equals(sent);
    }

    private ConnectRequest.Register current() {
        return helpers.describe(constant.toBuilder())
                .setEndpoint(endpoint.get())
                .setSessionLimit(sessions.sessionLimit())
                .build();
    }
}
