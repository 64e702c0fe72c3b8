package io.usher.node.agent.session;

import io.usher.node.process.BootClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Desktops to which no client can reconnect, because xrdp was restarted. They still hold their user's D-Bus names, so
 * Xfce and GNOME refuse to start again. One without a client is ended when its user gets a new desktop, or after an
 * hour, in which an administrator can save its work.
 */
final class AbandonedDesktops {
    static final Duration KEPT = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedDesktops.class);
    private static final Duration KILL_DELAY = Duration.ofSeconds(10);

    private final ProcessTable processes;
    private final ProcessSignals signals;
    private final OverdueRequests unused;
    private final OverdueRequests ends;

    /** The X servers without a parent, so that each command line is read once. Empty for one that is not xrdp's. */
    private final Map<HostProcess, Optional<Desktop>> parentless = new ConcurrentHashMap<>();

    AbandonedDesktops(ProcessTable processes, ProcessSignals signals, BootClock clock) {
        this.processes = processes;
        this.signals = signals;
        this.unused = new OverdueRequests(clock);
        this.ends = new OverdueRequests(clock);
    }

    /** Returns those of the desktops whose session manager has ended, and those whose session process has. */
    List<Desktop> find(XrdpProcesses xrdp, List<Desktop> desktops) throws IOException {
        List<Desktop> found = new ArrayList<>(desktops);
        found.removeIf(desktop -> !xrdp.isOrphaned(desktop.server()) || SesmanFile.isRestartable());
        List<HostProcess> servers = xrdp.parentlessXServers();
        parentless.keySet().retainAll(Set.copyOf(servers));
        for (HostProcess server : servers) {
            if (!parentless.containsKey(server)) {
                parentless.put(
                        server,
                        processes
                                .withArguments(server)
                                .filter(AbandonedDesktops::isOfXrdp)
                                .flatMap(Desktop::of));
            }
            parentless.getOrDefault(server, Optional.empty()).ifPresent(found::add);
        }
        return found;
    }

    /** A user who imitates this gets only their own process ended. */
    private static boolean isOfXrdp(HostProcess server) {
        return server.arguments().stream()
                .anyMatch(argument -> argument.endsWith("xrdp/xorg.conf") || argument.contains("/sesman_passwd"));
    }

    /**
     * Ends the desktops that are due.
     *
     * @param detached the abandoned desktops that have no client
     * @param usable the desktops that are not abandoned
     */
    void endDue(XrdpProcesses xrdp, List<Desktop> detached, List<Desktop> usable) throws IOException {
        Set<String> keys = detached.stream().map(Desktop::key).collect(Collectors.toSet());
        unused.retain(keys);
        ends.retain(keys);
        if (detached.isEmpty()) {
            return;
        }
        Set<Long> returned = new HashSet<>();
        for (Desktop desktop : usable) {
            processes.realUid(desktop.server()).ifPresent(returned::add);
        }
        for (Desktop desktop : detached) {
            boolean isExpired = unused.isOverdue(desktop.key(), KEPT);
            Optional<Long> owner = processes.realUid(desktop.server());
            if (owner.isPresent() && (isExpired || returned.contains(owner.get()) || ends.isAsked(desktop.key()))) {
                end(xrdp, desktop, owner);
            }
        }
    }

    private void end(XrdpProcesses xrdp, Desktop desktop, Optional<Long> owner) throws IOException {
        if (!ends.isAsked(desktop.key())) {
            LOG.warn("ending the abandoned desktop on display={}", desktop.display());
        }
        boolean isGraceful = !ends.isOverdue(desktop.key(), KILL_DELAY);
        signals.send(processes, desktop.server(), isGraceful);
        // It keeps the folder for the client's drives mounted, which the next desktop needs.
        for (HostProcess channels : xrdp.parentlessChannelServers()) {
            if (processes.realUid(channels).equals(owner)) {
                signals.send(processes, channels, isGraceful);
            }
        }
    }
}
