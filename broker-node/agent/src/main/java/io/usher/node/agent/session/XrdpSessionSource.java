package io.usher.node.agent.session;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.process.BootClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of an xrdp host, with Xorg or Xvnc, read from {@code /proc} alone: xrdp has no interface that lists
 * users and displays.
 *
 * <p>A session is an X server whose parent is a session process of xrdp's session manager. Its owner is the user. It is
 * active while xrdp is connected to it. It is ended through its window manager, since the session process ignores
 * SIGTERM; it is disconnected by ending xrdp's process for that one connection. Messages are windows on its display.
 */
public final class XrdpSessionSource implements SessionSource {
    private static final Logger LOG = LoggerFactory.getLogger(XrdpSessionSource.class);
    private static final Set<String> VNC_SERVERS = Set.of("Xvnc", "Xtigervnc", "Xtightvnc", "Xvnc4");
    private static final Duration SOCKETS_TIME_LIMIT = Duration.ofSeconds(5);
    private static final int MAXIMUM_SOCKETS_BYTES = 16 << 20;
    private static final List<String> SOCKETS_COMMAND = List.of("ss", "--unix", "--no-header");
    /** A window manager that still exists this long after it was asked to end is killed at the next request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /**
     * How long a list of processes is used again: on a full host many sessions may have to end within seconds, which is
     * too little time to read all processes for each.
     */
    private static final Duration RECENTLY = Duration.ofSeconds(2);

    private final Path proc;
    private final ProcessTable processes;
    private final ProcessSignals signals;
    private final BootClock clock;
    private final DesktopMessages messages = new DesktopMessages();
    private final OverdueRequests ends;
    private final SesmanLimits limits = new SesmanLimits();
    private final SesmanLog log = new SesmanLog();
    /** The owner of each desktop, by its key. */
    private final Map<String, String> users = new HashMap<>();

    /** The processes as the latest operation on a desktop saw them. */
    private volatile Optional<Look> latest = Optional.empty();

    private volatile XrdpStatus status = XrdpStatus.NONE;

    /** Creates a source for the machine, or the namespaces, that this process runs in. */
    public XrdpSessionSource(BootClock clock) {
        this(Path.of("/proc"), ProcessSignals.real(), clock);
    }

    XrdpSessionSource(Path proc, ProcessSignals signals, BootClock clock) {
        this(proc, OwnerNames.real(), signals, clock);
    }

    XrdpSessionSource(Path proc, OwnerNames owners, ProcessSignals signals, BootClock clock) {
        this.proc = proc;
        this.processes = new ProcessTable(proc, owners);
        this.signals = signals;
        this.clock = clock;
        this.ends = new OverdueRequests(clock);
    }

    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        try {
            List<HostProcess> all = processes.read();
            limits.read(all, processes);
            log.read(limits.log(), clock.sinceBoot());
            Set<Integer> attached = DisplaySockets.attached(network("unix"));
            XrdpProcesses roles = new XrdpProcesses(all);
            List<Desktop> desktops = desktops(roles, processes::inFull);
            Map<String, Integer> orphaned = orphans(desktops, roles);
            status = roles.status(orphaned, log);
            // On a busy host this table is long, and there is usually no desktop of VNC.
            Set<Integer> attachedByVnc = desktops.stream().anyMatch(Desktop::isOfVnc)
                    ? DisplaySockets.attachedByVnc(tcpConnections())
                    : Set.of();
            List<ObservedSession> sessions = new ArrayList<>();
            for (Desktop desktop : desktops) {
                boolean isAttached = attached.contains(desktop.display())
                        || (desktop.isOfVnc() && attachedByVnc.contains(desktop.display()));
                // No client can get back to it, so its user needs a new session.
                if (isAttached || !orphaned.containsKey(desktop.key())) {
                    sessions.add(observed(desktop, isAttached));
                }
            }
            forgetEnded(sessions);
            sessions.sort(Comparator.comparing(ObservedSession::key));
            return sessions;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** By key, since any user can start a process that claims the display of a colleague. */
    private Map<String, Integer> orphans(List<Desktop> desktops, XrdpProcesses roles) {
        Map<String, Integer> orphans = desktops.stream()
                .filter(desktop -> roles.isOrphaned(desktop.server()))
                .collect(Collectors.toMap(Desktop::key, Desktop::display, (first, same) -> first));
        if (orphans.isEmpty() || SesmanFile.isRestartable()) {
            return Map.of();
        }
        if (!status.orphans().keySet().containsAll(orphans.keySet())) {
            LOG.warn("xrdp-sesman has ended: users cannot reconnect to the desktops on displays={}", orphans.values());
        }
        return orphans;
    }

    @Override
    public XrdpStatus xrdp() {
        return status;
    }

    @Override
    public int sessionLimit() {
        return limits.latest();
    }

    @Override
    public Map<String, Duration> unserved() {
        return log.unserved();
    }

    @Override
    public List<String> keys() throws SessionSourceException {
        try {
            return look().desktops().stream().map(Desktop::key).sorted().toList();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    @Override
    public Map<HostConnection, Integer> displaysOf(Set<HostConnection> connections) throws SessionSourceException {
        return displaysOf(connections, unixSockets());
    }

    Map<HostConnection, Integer> displaysOf(Set<HostConnection> connections, String unixSockets)
            throws SessionSourceException {
        try {
            Look look = look();
            List<Integer> ofVnc = look.desktops().stream()
                    .filter(Desktop::isOfVnc)
                    .map(Desktop::display)
                    .toList();
            return new XrdpConnections(connections, tcpConnections(), unixSockets, ofVnc)
                    .trace(look.processes().connections(), processes);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static String unixSockets() throws SessionSourceException {
        return new BoundedCommand(SOCKETS_TIME_LIMIT, MAXIMUM_SOCKETS_BYTES).run(SOCKETS_COMMAND);
    }

    @Override
    public Duration idleTime(ObservedSession session) throws SessionSourceException {
        return XIdleTime.of(session.user(), session.display().orElseThrow());
    }

    @Override
    public void end(String key) throws SessionSourceException {
        try {
            Look look = look(key);
            Optional<Desktop> desktop = look.desktop(key);
            if (desktop.isPresent()) {
                boolean isGraceful = !ends.isOverdue(key, TIMEOUT);
                for (HostProcess process :
                        look.processes().endedFirst(desktop.get().server())) {
                    signal(process, isGraceful);
                }
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    @Override
    public void disconnect(String key) throws SessionSourceException {
        try {
            Optional<Desktop> desktop = look(key).desktop(key);
            if (desktop.isEmpty()) {
                return;
            }
            for (long inode : DisplaySockets.peers(unixSockets(), desktop.get().display())) {
                endConnection(inode);
            }
            if (desktop.get().isOfVnc()) {
                for (long inode : DisplaySockets.vncClients(
                        tcpConnections(), desktop.get().display())) {
                    endConnection(inode);
                }
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Kills the processes that {@link #end} asks to end, and the X server, which its session process does not outlive.
     */
    @Override
    public void reset(String key) throws SessionSourceException {
        try {
            Look look = look(key);
            Optional<Desktop> desktop = look.desktop(key);
            if (desktop.isPresent()) {
                for (HostProcess process :
                        look.processes().endedFirst(desktop.get().server())) {
                    signal(process, false);
                }
                signal(desktop.get().server(), false);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        try {
            Optional<Desktop> desktop = desktops(new XrdpProcesses(processes.read()), processes::inFull).stream()
                    .filter(found -> found.key().equals(key))
                    .findFirst();
            if (desktop.isEmpty()) {
                throw new SessionSourceException(SessionSourceException.Kind.FAILED, "the session is gone");
            }
            messages.show(userOf(desktop.get()), desktop.get().display(), message);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Ends xrdp's process that has a socket. If xrdp has only one process, that also listens and has all other
     * connections.
     */
    void endConnection(long inode) throws IOException, SessionSourceException {
        List<HostProcess> connections = new XrdpProcesses(processes.read()).connections();
        for (HostProcess process : connections) {
            if (processes.sockets(process.pid()).contains(inode)) {
                if (connections.size() == 1) {
                    throw SessionSourceException.unsupported(
                            "disconnect a single client: xrdp serves all clients in one process; set fork=true in"
                                    + " xrdp.ini");
                }
                signal(process, true);
            }
        }
    }

    /** Signals a process unless its id belongs to another one by now. */
    private void signal(HostProcess process, boolean isGraceful) throws IOException {
        Optional<HostProcess> now = processes.read(process.pid());
        if (now.isPresent() && now.get().startTicks() == process.startTicks()) {
            if (isGraceful) {
                signals.terminate(process.pid());
            } else {
                signals.kill(process.pid());
            }
        }
    }

    private synchronized void forgetEnded(List<ObservedSession> sessions) {
        Set<String> present = new HashSet<>();
        sessions.forEach(session -> present.add(session.key()));
        ends.retain(present);
        users.keySet().retainAll(present);
    }

    /**
     * Returns the owner of a desktop. While the directory service does not answer, the owner is only a number, which
     * the brokers would treat as another user, and so consider the user's own session ended.
     */
    private synchronized String userOf(Desktop desktop) {
        String owner = desktop.server().user();
        if (owner.startsWith(OwnerNames.NUMBER)) {
            return users.getOrDefault(desktop.key(), owner.substring(OwnerNames.NUMBER.length()));
        }
        users.put(desktop.key(), owner);
        return owner;
    }

    private ObservedSession observed(Desktop desktop, boolean attached) {
        XDisplay display =
                new XDisplay(desktop.display(), desktop.server().started(), log.alternateShell(desktop.display()));
        return new ObservedSession(
                desktop.key(),
                new UserName(userOf(desktop)),
                attached ? ObservedState.ACTIVE : ObservedState.DISCONNECTED,
                // xrdp sees the address of the RDP listener, which alone knows that of the client.
                Optional.empty(),
                Instant.now().minus(desktop.server().age(clock)),
                false,
                Optional.of(display));
    }

    private String network(String table) throws IOException {
        return Files.readString(proc.resolve("net").resolve(table), StandardCharsets.ISO_8859_1);
    }

    /** A machine without IPv6 has one table only. */
    private String tcpConnections() throws IOException {
        return network("tcp") + (Files.exists(proc.resolve("net").resolve("tcp6")) ? network("tcp6") : "");
    }

    private List<Desktop> desktops(XrdpProcesses all, Details details) throws IOException {
        List<Desktop> desktops = new ArrayList<>();
        for (HostProcess server : all.xServers()) {
            details.of(server).flatMap(XrdpSessionSource::desktop).ifPresent(desktops::add);
        }
        return desktops;
    }

    /** Finds a desktop, unless it was found a moment ago. Its owner does not matter here. */
    private Look look(String key) throws IOException {
        Duration now = clock.sinceBoot();
        Optional<Look> recent = latest.filter(look -> now.minus(look.at()).compareTo(RECENTLY) < 0)
                .filter(look -> look.desktop(key).isPresent());
        return recent.isPresent() ? recent.get() : look();
    }

    private Look look() throws IOException {
        XrdpProcesses all = new XrdpProcesses(processes.read());
        List<Desktop> desktops = desktops(all, processes::withArguments);
        // The time after reading: on a very busy host, reading itself takes longer than the list may be used.
        Look look = new Look(clock.sinceBoot(), all, desktops);
        latest = Optional.of(look);
        return look;
    }

    private static Optional<Desktop> desktop(HostProcess server) {
        return server.arguments().stream()
                .filter(argument -> argument.matches(":\\d{1,6}"))
                .map(argument -> new Desktop(server, Integer.parseInt(argument.substring(1))))
                .findFirst();
    }

    private static SessionSourceException unreadable(IOException e) {
        return new SessionSourceException(
                SessionSourceException.Kind.UNAVAILABLE, "cannot read /proc: " + e.getMessage(), e);
    }

    /** Reads further data of a process, if it still exists. */
    private interface Details {
        Optional<HostProcess> of(HostProcess process) throws IOException;
    }

    /** The desktops at one time. */
    private record Look(Duration at, XrdpProcesses processes, List<Desktop> desktops) {
        Optional<Desktop> desktop(String key) {
            return desktops.stream()
                    .filter(desktop -> desktop.key().equals(key))
                    .findFirst();
        }
    }

    /**
     * A desktop of a user.
     *
     * @param server its X server
     * @param display number of its display
     */
    private record Desktop(HostProcess server, int display) {
        boolean isOfVnc() {
            return VNC_SERVERS.contains(server.name());
        }

        /** Display numbers are reused; together with the start time of the server they are unique. */
        String key() {
            return "xrdp-" + display + "-" + server.startTicks();
        }
    }
}
