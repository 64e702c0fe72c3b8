package io.usher.node.agent.health;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.XrdpConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes an upgrade of xrdp. Debian's package restarts nothing, since that would abandon all desktops, but the old
 * session manager may start no desktop with the programs of the new version.
 */
final class XrdpRestart {
    private static final Logger LOG = LoggerFactory.getLogger(XrdpRestart.class);
    private static final BoundedCommand SYSTEMCTL = new BoundedCommand(Duration.ofSeconds(5), 64 << 10);

    private XrdpRestart() {}

    /** Restarts xrdp if its session manager has been replaced, and has neither a desktop nor a logon. */
    static void ifUpgradedAndIdle(Set<Long> daemons) {
        try {
            // An upgrade that has put back the package's xrdp.ini is not over until the port is set again.
            if (daemons.stream().anyMatch(XrdpRestart::isIdleAndReplaced)
                    && Files.isDirectory(Path.of("/run/systemd/system"))
                    && XrdpConfiguration.read(Path.of("/")).listensOnlyOnLoopback()) {
                LOG.info("restarting xrdp, which has been upgraded and has no desktops");
                var _ = SYSTEMCTL.run(
                        List.of("systemctl", "try-restart", "--no-block", "xrdp.service", "xrdp-sesman.service"));
            }
        } catch (IOException | SessionSourceException e) {
            LOG.warn("could not restart xrdp after its upgrade: {}", e.getMessage());
        }
    }

    private static boolean isIdleAndReplaced(long pid) {
        return ProcessHandle.of(pid)
                .filter(daemon -> daemon.info().command().orElse("").endsWith("/xrdp-sesman (deleted)"))
                .filter(manager -> manager.children().findAny().isEmpty())
                .isPresent();
    }
}
