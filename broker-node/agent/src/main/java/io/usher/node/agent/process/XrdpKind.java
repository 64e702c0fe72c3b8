package io.usher.node.agent.process;

import io.usher.node.agent.Agent;
import io.usher.node.agent.XrdpHost;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.health.XrdpFeatures;
import io.usher.node.agent.health.XrdpSettingsCheck;
import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.logon.XrdpExtras;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.XrdpPorts;
import io.usher.node.agent.session.XrdpSessionSource;
import io.usher.node.agent.shadow.Shadows;
import io.usher.node.process.BootClock;
import io.usher.node.rdp.TicketPolicy;
import java.nio.file.Path;
import java.util.Optional;

/** A host with xrdp. */
final class XrdpKind implements HostKind {
    private final AgentConfig config;
    private final OtherKind port;
    private final Optional<Shadows> shadows;

    XrdpKind(AgentConfig config, BootClock clock) {
        this.config = config;
        this.port = new OtherKind(config, new XrdpSessionSource(clock), new XrdpPorts(), clock);
        this.shadows = config.door().map(door -> Shadows.ofThisMachine(clock));
    }

    @Override
    public SessionSource sessions() {
        return port.sessions();
    }

    @Override
    public LogonAnswers logons() {
        return port.logons().with(new XrdpExtras(Path.of("/")));
    }

    @Override
    public HostChecks.OfKind checks() {
        return XrdpFeatures.withChecks(
                port.checks().checks(), sessions(), config.health().interval());
    }

    @Override
    public TicketPolicy admitClients(Agent agent) {
        XrdpSettingsCheck.logWarnings();
        return new AgentTicketPolicy(agent, shadows, port.verifier(), Optional.empty());
    }

    @Override
    public Optional<XrdpHost> xrdp() {
        return Optional.of(
                new XrdpHost(HelperSetup.ofThisMachine(), config.door().isPresent()));
    }

    @Override
    public Optional<Shadows> shadows() {
        return shadows;
    }
}
