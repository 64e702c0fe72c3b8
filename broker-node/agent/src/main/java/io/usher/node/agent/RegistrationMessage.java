package io.usher.node.agent;

import io.usher.core.model.security.SiteDomain;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.ticket.HostKey;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The message with which an agent registers its host. During the life of an agent, only the endpoint, the domain, the
 * limit of the session host and the state of the session helper change in it. Used by the loop alone.
 */
final class RegistrationMessage {
    private final ConnectRequest.Register constant;
    private final Supplier<String> endpoint;
    private final SessionSource sessions;
    private final SessionHelpers helpers;
    private final Optional<UseRecord> record;
    private final Supplier<Optional<SiteDomain>> domain;
    private boolean isDue;
    private ConnectRequest.Register sent = ConnectRequest.Register.getDefaultInstance();

    private RegistrationMessage(
            ConnectRequest.Register constant,
            Supplier<String> endpoint,
            SessionSource sessions,
            SessionHelpers helpers,
            Optional<UseRecord> record,
            Supplier<Optional<SiteDomain>> domain) {
        this.domain = domain;
        this.record = record;
        this.constant = constant;
        this.endpoint = endpoint;
        this.sessions = sessions;
        this.helpers = helpers;
    }

    /** Creates the message of an agent that starts: its key distinguishes it from every other agent of the host. */
    static RegistrationMessage of(
            AgentSettings settings, HostKey key, Agent.Parts parts, SessionHelpers helpers, Executor disk) {
        AgentSettings.ProposedHost host = settings.host();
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
                helpers,
                settings.useRecord().map(file -> new UseRecord(file, disk)),
                () -> parts.questions().logons().flatMap(LogonAnswers::domain));
    }

    /** Returns the message to send now. */
    ConnectRequest message() {
        sent = current();
        isDue = false;
        ConnectRequest.Register.Builder register = sent.toBuilder();
        record.map(UseRecord::report).ifPresent(register::setMemory);
        return ConnectRequest.newBuilder().setRegister(register).build();
    }

    /** Remembers what a message of the brokers says about the host. */
    void heard(ConnectResponse message) {
        // The site may have just reached the level at which it takes the domain.
        isDue |= message.hasUserNames()
                && sent.getTraits().hasAccountDomain()
                && SiteNames.of(message.getUserNames(), Optional.empty()).awaitsDomain();
        if (record.isPresent() && message.hasRegistered()) {
            record.get().registered(message.getRegistered());
        } else if (record.isPresent() && message.hasInventoryTaken()) {
            record.get().inventoryTaken(message.getInventoryTaken());
            isDue |= message.getInventoryTaken().getTerms().getFiles().getMemoryWanted();
        }
    }

    /** Returns the domain to which the host has been joined. */
    Optional<SiteDomain> domain() {
        return domain.get();
    }

    void observed(List<ObservedSession> shown) {
        record.filter(present -> !shown.isEmpty()).ifPresent(UseRecord::used);
    }

    /** Whether the host has changed since the brokers got the message. */
    boolean isOutdated() {
        return isDue || !current().equals(sent);
    }

    private ConnectRequest.Register current() {
        ConnectRequest.Register.Builder register = constant.toBuilder();
        domain().ifPresent(own -> register.getTraitsBuilder()
                .getAccountDomainBuilder()
                .setName(own.name())
                .setShortName(own.shortName()));
        register.getTraitsBuilder().setDesktopsOnly(sessions.hasDesktopsOnly());
        return helpers.describe(register)
                .setEndpoint(endpoint.get())
                .setSessionLimit(sessions.sessionLimit())
                .build();
    }
}
