package io.usher.node.agent.health;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.XrdpConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes an upgrade of xrdp. Debian's package restarts nothing, since that would abandon all desktops. But the
 * running daemons load the new modules and programs for each client, and those of another version do not fit them.
 */
final class XrdpUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(XrdpUpgrade.class);
    private static final BoundedCommand BRIEF = new BoundedCommand(Duration.ofSeconds(3), 64 << 10);
    private static final Pattern VERSION = Pattern.compile("[0-9]+(\\.[0-9]+)+");

    private XrdpUpgrade() {}

    /** Describes the versions if the session manager that runs is not of the installed one. */
    static Optional<String> versionChange(Set<Long> daemons) {
        return replacedManager(daemons)
                .flatMap(manager -> version("/proc/" + manager.pid() + "/exe"))
                .flatMap(running -> version("xrdp-sesman")
                        .filter(installed -> !installed.equals(running))
                        .map(installed -> "xrdp " + installed + " is installed, but " + running
                                + " still runs; the agent restarts it when all desktops have ended"));
    }

    private static Optional<String> version(String program) {
        try {
            return VERSION.matcher(BRIEF.run(List.of(program, "--version")))
                    .results()
                    .findFirst()
                    .map(MatchResult::group);
        } catch (SessionSourceException e) {
            LOG.debug("{} does not say its version: {}", program, e.getMessage());
            return Optional.empty();
        }
    }

    /** Restarts xrdp if its session manager has been replaced, and has neither a desktop nor a logon. */
    static void restartIfIdle(Set<Long> daemons) {
        try {
            // An upgrade that has put back the package's xrdp.ini is not over until the port is set again.
            if (replacedManager(daemons).filter(XrdpUpgrade::isIdle).isPresent()
                    && Files.isDirectory(Path.of("/run/systemd/system"))
                    && XrdpConfiguration.read(Path.of("/")).listensOnlyOnLoopback()) {
                LOG.info("restarting xrdp, which has been upgraded and has no desktops");
                var _ = BRIEF.run(
                        List.of("systemctl", "try-restart", "--no-block", "xrdp.service", "xrdp-sesman.service"));
            }
        } catch (IOException | SessionSourceException e) {
            LOG.warn("could not restart xrdp after its upgrade: {}", e.getMessage());
        }
    }

    private static Optional<ProcessHandle> replacedManager(Set<Long> daemons) {
        return daemons.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .filter(daemon -> daemon.info().command().orElse("").endsWith("/xrdp-sesman (deleted)"))
                .findAny();
    }

    private static boolean isIdle(ProcessHandle manager) {
        return manager.children().findAny().isEmpty();
    }
}
