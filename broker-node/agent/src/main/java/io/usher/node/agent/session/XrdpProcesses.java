package io.usher.node.agent.session;

import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles of xrdp's processes. Users can give their processes any name, so one counts as xrdp's only if the kernel
 * confirms its owner and its executable.
 */
final class XrdpProcesses {
    private static final long INIT = 1;
    private static final Set<String> X_SERVERS = Set.of("Xorg", "Xvnc", "Xtigervnc", "Xtightvnc", "Xvnc4");
    private static final String CHANNEL_SERVER = "xrdp-chansrv";
    private static final String RDP_SERVER = "xrdp";
    private static final String SESSION_MANAGER = "xrdp-sesman";

    /** The process of a session since xrdp 0.10. Before, that is a fork of the session manager. */
    private static final String SESSION_EXECUTIVE = "xrdp-sesexec";

    private static final Set<String> SESMAN = Set.of(SESSION_MANAGER, SESSION_EXECUTIVE);

    /** The names that the session helper has one after the other, from its fork on. */
    private static final Set<String> HELPER = Set.of(SESSION_MANAGER, SESSION_EXECUTIVE, "usher-session", "python3");

    /** By the id of their parent, the oldest first. */
    private final Map<Long, List<HostProcess>> children;

    /** xrdp's own, by id. */
    private final Map<Long, HostProcess> genuine;

    private XrdpProcesses(List<HostProcess> all, Map<Long, HostProcess> genuine) {
        this.children = all.stream()
                .sorted(Comparator.comparingLong(HostProcess::startTicks))
                .collect(Collectors.groupingBy(HostProcess::parent));
        this.genuine = genuine;
    }

    static XrdpProcesses read(ProcessTable processes, SystemAccounts accounts) throws IOException {
        List<HostProcess> all = processes.read();
        Set<Long> system = accounts.uids();
        Map<Long, HostProcess> genuine = new TreeMap<>();
        for (HostProcess process : all) {
            if (SESMAN.contains(process.name()) || process.name().equals(RDP_SERVER)) {
                Set<Long> owners = SESMAN.contains(process.name()) ? Set.of(0L) : system;
                if (processes.realUid(process).filter(owners::contains).isPresent()
                        && processes.isNamedAfterExecutable(process)) {
                    genuine.put(process.pid(), process);
                }
            }
        }
        return new XrdpProcesses(all, genuine);
    }

    /** The session manager and the process of each session. */
    List<HostProcess> sesmanProcesses() {
        return genuine.values().stream()
                .filter(process -> SESMAN.contains(process.name()))
                .toList();
    }

    /**
     * Returns the X server of a session process. The window manager may have taken the name of one, so the order
     * decides: xrdp 0.9 starts the X server second, and later versions start it first.
     */
    Optional<HostProcess> xServer(HostProcess session) {
        List<HostProcess> started = childrenOf(session.pid());
        List<HostProcess> named = started.stream()
                .filter(process -> X_SERVERS.contains(process.name()))
                .toList();
        boolean isFirstWindowManager = session.name().equals(SESSION_MANAGER)
                && named.size() > 1
                && named.get(0).equals(started.get(0));
        return named.stream().skip(isFirstWindowManager ? 1 : 0).findFirst();
    }

    /** Whether a process that was seen earlier still exists, under whatever name. */
    boolean contains(HostProcess earlier) {
        return childrenOf(earlier.parent()).stream()
                .anyMatch(process -> process.pid() == earlier.pid() && process.startTicks() == earlier.startTicks());
    }

    /** The RDP server, and the process that it forks for each connection. */
    List<HostProcess> connections() {
        return genuine.values().stream()
                .filter(process -> process.name().equals(RDP_SERVER))
                .toList();
    }

    /** Whether a process of xrdp was forked for one connection or session. */
    boolean isFork(HostProcess process) {
        return parentName(process).equals(process.name());
    }

    /**
     * Returns the window manager and the other processes that the session process has started; the X server itself if
     * there is none.
     */
    List<HostProcess> endedFirst(HostProcess xServer) {
        List<HostProcess> others = childrenOf(xServer.parent()).stream()
                .filter(process ->
                        process.pid() != xServer.pid() && !process.name().equals(CHANNEL_SERVER))
                .toList();
        return others.isEmpty() ? List.of(xServer) : others;
    }

    /** Whether a session runs another program than the session helper. The channel server is started last. */
    boolean bypassesHelper(HostProcess xServer) {
        List<String> names =
                childrenOf(xServer.parent()).stream().map(HostProcess::name).toList();
        return names.contains(CHANNEL_SERVER) && Collections.disjoint(names, HELPER);
    }

    /** Whether the session manager that started the X server has ended. */
    boolean isOrphaned(HostProcess xServer) {
        HostProcess session = genuine.get(xServer.parent());
        return session != null && !parentName(session).equals(SESSION_MANAGER);
    }

    /** A restart of xrdp's service ends the session processes since 0.10, and leaves their children to init. */
    List<HostProcess> parentlessXServers() {
        return childrenOf(INIT).stream()
                .filter(process -> X_SERVERS.contains(process.name()))
                .toList();
    }

    List<HostProcess> parentlessChannelServers() {
        return childrenOf(INIT).stream()
                .filter(process -> process.name().equals(CHANNEL_SERVER))
                .toList();
    }

    Optional<HostProcess> sessionManager() {
        return daemons()
                .filter(process -> process.name().equals(SESSION_MANAGER))
                .findFirst();
    }

    boolean hasSessionExecutive() {
        return genuine.values().stream().anyMatch(process -> process.name().equals(SESSION_EXECUTIVE));
    }

    XrdpStatus status(Map<String, Integer> orphans, SesmanLog log) {
        return new XrdpStatus(
                daemons().map(HostProcess::pid).collect(Collectors.toSet()),
                sessionManager().isPresent(),
                orphans,
                log.accepted(),
                log.denied(),
                log.failed());
    }

    private Stream<HostProcess> daemons() {
        return genuine.values().stream()
                .filter(process -> !process.name().equals(SESSION_EXECUTIVE) && !isFork(process))
                .filter(process -> xServer(process).isEmpty());
    }

    private List<HostProcess> childrenOf(long pid) {
        return children.getOrDefault(pid, List.of());
    }

    private String parentName(HostProcess process) {
        HostProcess parent = genuine.get(process.parent());
        return parent == null ? "" : parent.name();
    }
}
