package io.usher.node.agent.process;

import io.usher.node.agent.Agent;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.health.RdpServerCheck;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.logon.PamRule;
import io.usher.node.agent.logon.SessionHostCertificate;
import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.agent.session.SesmanFile;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.XrdpPorts;
import io.usher.node.config.Address;
import io.usher.node.process.BootClock;
import io.usher.node.rdp.TicketPolicy;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/** A host of whose RDP server the agent knows only the port. */
record OtherKind(AgentConfig config, SessionSource sessions, ServerVerifier verifier, BootClock clock)
        implements HostKind {

    /** Another RDP server than xrdp may rightly run as an ordinary user. */
    static OtherKind of(AgentConfig config, SessionSource sessions, BootClock clock) {
        return new OtherKind(
                config, sessions, Files.exists(SesmanFile.DEFAULT) ? new XrdpPorts() : ServerVerifier.NONE, clock);
    }

    @Override
    public LogonAnswers logons() {
        Address server = config.door()
                .map(AgentConfig.Door::sessionHost)
                .orElse(config.host().endpoint());
        return LogonAnswers.ofThisMachine(
                new SessionHostCertificate(server.host(), server.port(), clock, verifier),
                PamRule.SERVICE,
                config.logon().checkingService(),
                config.logon().reusesPassword(),
                clock);
    }

    /** Without an RDP listener the agent does not know the RDP server, and the host may serve another protocol. */
    @Override
    public HostChecks.OfKind checks() {
        return new HostChecks.OfKind(
                config.door().stream()
                        .map(door -> RdpServerCheck.of(
                                door.sessionHost(), verifier, config.health().interval()))
                        .toList(),
                Map.of());
    }

    @Override
    public TicketPolicy admitClients(Agent agent) {
        return new AgentTicketPolicy(agent, Optional.empty(), verifier, Optional.empty());
    }

    @Override
    public boolean hasPrinter() {
        return false;
    }
}
