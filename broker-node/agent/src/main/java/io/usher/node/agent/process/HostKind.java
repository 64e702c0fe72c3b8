package io.usher.node.agent.process;

import io.usher.node.agent.Agent;
import io.usher.node.agent.XrdpHost;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.config.AgentConfig.Source;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.session.ExternalSessionSource;
import io.usher.node.agent.session.LogindSessionSource;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.UtmpSessionSource;
import io.usher.node.agent.shadow.Shadows;
import io.usher.node.process.BootClock;
import io.usher.node.rdp.TicketPolicy;
import java.io.IOException;
import java.util.Optional;

/** The parts of an agent that depend on what runs the sessions of its host. */
interface HostKind {

    static HostKind of(AgentConfig config, BootClock clock) throws IOException {
        return switch (config.source()) {
            case Source.Xrdp() -> new XrdpKind(config, clock);
            case Source.Gnome() -> new GnomeKind(config, clock);
            case Source.Logind() -> OtherKind.of(config, new LogindSessionSource(clock), clock);
            case Source.Utmp() -> OtherKind.of(config, new UtmpSessionSource(clock), clock);
            case Source.Command command -> OtherKind.of(config, external(command), clock);
            case Source.Simulate _ -> throw new IllegalArgumentException("simulated hosts are on no machine");
        };
    }

    private static SessionSource external(Source.Command command) {
        return new ExternalSessionSource(
                new ExternalSessionSource.Commands(
                        command.list(), command.end(), command.disconnect(), command.reset(), command.message()),
                command.timeLimit());
    }

    SessionSource sessions();

    LogonAnswers logons();

    HostChecks.OfKind checks();

    /** Returns what the agent's RDP listener does with clients. Called once, and only on a host that has one. */
    TicketPolicy admitClients(Agent agent) throws IOException;

    /** Present if sessions open resources through the session helper. */
    default Optional<XrdpHost> xrdp() {
        return Optional.empty();
    }

    /** Present if the host can share screens. */
    default Optional<Shadows> shadows() {
        return Optional.empty();
    }

    /** Whether setup gives such a host the PDF printer. */
    default boolean hasPrinter() {
        return true;
    }
}
