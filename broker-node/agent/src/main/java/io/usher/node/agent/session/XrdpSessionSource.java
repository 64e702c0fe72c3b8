package io.usher.node.agent.session;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.process.BootClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of an xrdp host, with Xorg or Xvnc, read from {@code /proc} alone: xrdp has no interface that lists
 * users and displays.
 *
 * <p>A session is an X server whose parent is a session process of xrdp's session manager, which runs as root. Its
 * owner is the user. It is active while xrdp is connected to it. It is ended through its window manager, since the
 * session process ignores SIGTERM; it is disconnected by ending xrdp's process for that one connection. Messages are
 * windows on its display.
 */
public final class XrdpSessionSource implements SessionSource {
    private static final Logger LOG = LoggerFactory.getLogger(XrdpSessionSource.class);
    /** A window manager that still exists this long after it was asked to end is killed at the next request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /**
     * How long a list of processes is used again: on a full host many sessions may have to end within seconds, which is
     * too little time to read all processes for each.
     */
    private static final Duration RECENTLY = Duration.ofSeconds(2);

    private final SystemAccounts accounts = SystemAccounts.ofThisMachine();
    private final XrdpDesktops finder;
    private final AbandonedDesktops abandoned;
    private final DisplaySockets sockets;
    private final XrdpConnections connections;
    private final ProcessTable processes;
    private final ProcessSignals signals;
    private final BootClock clock;
    private final DesktopMessages messages = new DesktopMessages();
    private final OverdueRequests ends;
    private final SesmanLimits limits = new SesmanLimits();
    private final SesmanLog log = new SesmanLog();
    /** The owner of each desktop, by its key. */
    private final Map<String, String> users = new ConcurrentHashMap<>();

    /** The processes as the latest operation on a desktop saw them. */
    private volatile Optional<Look> latest = Optional.empty();

    private volatile XrdpStatus status = XrdpStatus.NONE;
    private volatile Map<String, Long> leaders = Map.of();

    /** Creates a source for the machine, or the namespaces, that this process runs in. */
    public XrdpSessionSource(BootClock clock) {
        this(Path.of("/proc"), OwnerNames.real(), DisplaySockets::runSs, ProcessSignals.real(), clock);
    }

    XrdpSessionSource(
            Path proc, OwnerNames owners, DisplaySockets.Listing ss, ProcessSignals signals, BootClock clock) {
        this.processes = new ProcessTable(proc, owners);
        this.finder = new XrdpDesktops(processes);
        this.abandoned = new AbandonedDesktops(processes, signals, clock);
        this.sockets = new DisplaySockets(proc, accounts, ss);
        this.connections = new XrdpConnections(proc, processes, sockets);
        this.signals = signals;
        this.clock = clock;
        this.ends = new OverdueRequests(clock);
    }

    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        try {
            XrdpProcesses roles = XrdpProcesses.read(processes, accounts);
            limits.read(roles, processes);
            log.read(limits.log(), clock.sinceBoot());
            List<Desktop> desktops = finder.find(roles);
            Set<Desktop> attached = sockets.attached(desktops);
            Map<String, Integer> orphaned = handleAbandoned(desktops, roles);
            status = roles.status(orphaned, log);
            List<ObservedSession> sessions = new ArrayList<>();
            for (Desktop desktop : desktops) {
                boolean isAttached = attached.contains(desktop);
                // No client can get back to it, so its user needs a new session.
                if (isAttached || !orphaned.containsKey(desktop.key())) {
                    userOf(desktop).ifPresent(user -> sessions.add(observed(desktop, user, isAttached, roles)));
                }
            }
            forgetEnded(sessions);
            sessions.sort(Comparator.comparing(ObservedSession::key));
            return sessions;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the displays that have no client, by their owner. */
    Multimap<String, Integer> detachedDisplays() throws SessionSourceException {
        try {
            List<Desktop> desktops = look().desktops();
            Set<Desktop> attached = sockets.attached(desktops);
            Multimap<String, Integer> detached = HashMultimap.create();
            for (Desktop desktop : desktops) {
                if (!attached.contains(desktop)) {
                    processes.owner(desktop.server()).ifPresent(user -> detached.put(user, desktop.display()));
                }
            }
            return detached;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the displays of the abandoned desktops by key, and ends those that are due. */
    private Map<String, Integer> handleAbandoned(List<Desktop> desktops, XrdpProcesses roles) throws IOException {
        List<Desktop> found = abandoned.find(roles, desktops);
        leaders = Stream.concat(desktops.stream(), found.stream())
                .collect(Collectors.toMap(
                        Desktop::key, desktop -> desktop.server().parent(), (first, same) -> first));
        Map<String, Integer> displays =
                found.stream().collect(Collectors.toMap(Desktop::key, Desktop::display, (first, same) -> first));
        if (!status.orphans().keySet().containsAll(displays.keySet())) {
            LOG.warn("xrdp-sesman has ended: users cannot reconnect to the desktops on displays={}", displays.values());
        }
        Set<Desktop> attached = found.isEmpty() ? Set.of() : sockets.attached(found);
        abandoned.endDue(
                roles,
                found.stream().filter(desktop -> !attached.contains(desktop)).toList(),
                desktops.stream()
                        .filter(desktop -> !displays.containsKey(desktop.key()))
                        .toList());
        return displays;
    }

    @Override
    public XrdpStatus xrdp() {
        return status;
    }

    @Override
    public Map<String, Long> leaders() {
        return leaders;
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
    public Map<HostConnection, Set<String>> desktopsOf(Set<HostConnection> wanted) throws SessionSourceException {
        try {
            Look look = look();
            return connections.trace(wanted, look.processes(), look.desktops());
        } catch (IOException e) {
            throw unreadable(e);
        }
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
                    signals.send(processes, process, isGraceful);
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
            for (DisplaySockets.Link link : sockets.links(List.of(desktop.get()))) {
                if (sockets.leadsTo(link, desktop.get())) {
                    endConnection(link.client());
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
                    signals.send(processes, process, false);
                }
                signals.send(processes, desktop.get().server(), false);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        try {
            Optional<Desktop> desktop = look().desktop(key);
            Optional<String> user = desktop.isPresent() ? userOf(desktop.get()) : Optional.empty();
            if (user.isEmpty()) {
                throw new SessionSourceException(SessionSourceException.Kind.FAILED, "the session is gone");
            }
            messages.show(user.get(), desktop.get().display(), message);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Ends xrdp's process that has a socket. If xrdp has only one process, that also listens and has all other
     * connections.
     */
    void endConnection(long inode) throws IOException, SessionSourceException {
        XrdpProcesses xrdp = XrdpProcesses.read(processes, accounts);
        for (HostProcess process : xrdp.connections()) {
            if (processes.sockets(process.pid()).contains(inode)) {
                if (xrdp.connections().size() == 1) {
                    throw SessionSourceException.unsupported(
                            "disconnect a single client: xrdp serves all clients in one process; set fork=true in"
                                    + " xrdp.ini");
                }
                signals.send(processes, process, true);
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
     * Returns the owner of a desktop, unless it has ended. The first name stays: a setuid program would change it, and
     * while the directory service does not answer it is only a number, which the brokers would treat as another user.
     */
    private Optional<String> userOf(Desktop desktop) throws IOException {
        String known = users.get(desktop.key());
        if (known != null) {
            return Optional.of(known);
        }
        Optional<String> owner = processes.owner(desktop.server());
        // Xorg's setuid wrapper runs as root for a moment.
        owner.filter(name -> !name.startsWith(OwnerNames.NUMBER) && !name.equals("root"))
                .ifPresent(name -> users.put(desktop.key(), name));
        return owner.map(name -> name.replaceFirst("^" + OwnerNames.NUMBER, ""));
    }

    private ObservedSession observed(Desktop desktop, String user, boolean attached, XrdpProcesses roles) {
        // Anyone can forge this line of the log for a colleague's display.
        Optional<String> shell =
                log.alternateShell(desktop.display()).filter(any -> roles.bypassesHelper(desktop.server()));
        XDisplay display = new XDisplay(desktop.display(), desktop.server().started(), shell);
        return new ObservedSession(
                desktop.key(),
                new UserName(user),
                attached ? ObservedState.ACTIVE : ObservedState.DISCONNECTED,
                // xrdp sees the address of the RDP listener, which alone knows that of the client.
                Optional.empty(),
                Instant.now().minus(desktop.server().age(clock)),
                false,
                Optional.of(display));
    }

    /** Finds a desktop, unless it was found a moment ago. Its owner does not matter here. */
    private Look look(String key) throws IOException {
        Duration now = clock.sinceBoot();
        Optional<Look> recent = latest.filter(look -> now.minus(look.at()).compareTo(RECENTLY) < 0)
                .filter(look -> look.desktop(key).isPresent());
        return recent.isPresent() ? recent.get() : look();
    }

    private Look look() throws IOException {
        XrdpProcesses all = XrdpProcesses.read(processes, accounts);
        List<Desktop> desktops = finder.find(all);
        // The time after reading: on a very busy host, reading itself takes longer than the list may be used.
        Look look = new Look(clock.sinceBoot(), all, desktops);
        latest = Optional.of(look);
        return look;
    }

    private static SessionSourceException unreadable(IOException e) {
        return new SessionSourceException(
                SessionSourceException.Kind.UNAVAILABLE, "cannot read /proc: " + e.getMessage(), e);
    }

    /** The desktops at one time. */
    private record Look(Duration at, XrdpProcesses processes, List<Desktop> desktops) {
        Optional<Desktop> desktop(String key) {
            return desktops.stream()
                    .filter(desktop -> desktop.key().equals(key))
                    .findFirst();
        }
    }
}
