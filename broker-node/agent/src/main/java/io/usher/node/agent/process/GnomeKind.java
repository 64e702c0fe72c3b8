package io.usher.node.agent.process;

import com.google.common.hash.Hashing;
import io.usher.node.agent.Agent;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.gnome.GnomeFiles;
import io.usher.node.agent.gnome.GnomeLogons;
import io.usher.node.agent.gnome.GnomeSessionSource;
import io.usher.node.agent.health.GnomeChecks;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.health.RdpServerCheck;
import io.usher.node.agent.logon.DesktopAccounts;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.process.BootClock;
import io.usher.node.rdp.TicketPolicy;
import java.io.IOException;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A host with GNOME on Wayland. */
final class GnomeKind implements HostKind {
    private static final String PAM_SERVICE = AgentConfig.Source.Gnome.PAM_SERVICE;

    private final AgentConfig config;
    private final BootClock clock;
    private final GnomeSessionSource sessions;
    private final byte[] certificateSha256;

    GnomeKind(AgentConfig config, BootClock clock) throws IOException {
        this.config = config;
        this.clock = clock;
        this.sessions = new GnomeSessionSource(GnomeFiles.DESKTOPS, clock);
        try {
            certificateSha256 = Hashing.sha256()
                    .hashBytes(GnomeFiles.prepare(config.host().id()).getEncoded())
                    .asBytes();
        } catch (CertificateEncodingException e) {
            throw new IOException("the certificate of the RDP server is malformed", e);
        }
    }

    @Override
    public SessionSource sessions() {
        return sessions;
    }

    @Override
    public LogonAnswers logons() {
        return LogonAnswers.ofThisMachine(
                        () -> CompletableFuture.completedFuture(certificateSha256),
                        PAM_SERVICE,
                        config.logon().checkingService(),
                        config.logon().reusesPassword(),
                        clock)
                .with(logon -> logon.setHasGraphicsPipeline(true));
    }

    @Override
    public HostChecks.OfKind checks() {
        Duration interval = config.health().interval();
        return GnomeChecks.of(RdpServerCheck.of(GnomeFiles.RDP_SOCKET, interval), GnomeFiles::missing, interval);
    }

    @Override
    public TicketPolicy admitClients(Agent agent) throws IOException {
        GnomeLogons logons = GnomeLogons.start(agent, sessions, DesktopAccounts.ofThisMachine(PAM_SERVICE), clock);
        return new AgentTicketPolicy(agent, Optional.empty(), ServerVerifier.NONE, Optional.of(logons));
    }
}
