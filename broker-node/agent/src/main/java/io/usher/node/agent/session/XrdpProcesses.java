package io.usher.node.agent.session;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The roles of xrdp's processes, which follow from their names and parents. */
final class XrdpProcesses {

    private static final Set<String> X_SERVERS = Set.of("Xorg", "Xvnc", "Xtigervnc", "Xtightvnc", "Xvnc4");
    private static final String CHANNEL_SERVER = "xrdp-chansrv";
    private static final String RDP_SERVER = "xrdp";
    private static final String SESSION_MANAGER = "xrdp-sesman";
    /** Before xrdp 0.10 the process of a session is a fork of the session manager. */
    private static final Set<String> SESSION_PROCESSES = Set.of(SESSION_MANAGER, "xrdp-sesexec");

    private final List<HostProcess> all;
    private final Map<Long, HostProcess> byId;

    XrdpProcesses(List<HostProcess> all) {
        this.all = all;
        this.byId =
                all.stream().collect(Collectors.toMap(HostProcess::pid, process -> process, (first, same) -> first));
    }

    /** X servers whose parent is a session process. */
    List<HostProcess> xServers() {
        return all.stream()
                .filter(process ->
                        X_SERVERS.contains(process.name()) && SESSION_PROCESSES.contains(parentName(process)))
                .toList();
    }

    /** The RDP server, and the process that it forks for each connection. */
    List<HostProcess> connections() {
        return all.stream().filter(process -> process.name().equals(RDP_SERVER)).toList();
    }

    /**
     * Returns the window manager and the other processes that the session process has started; the X server itself if
     * there is none.
     */
    List<HostProcess> endedFirst(HostProcess xServer) {
        List<HostProcess> children = all.stream()
                .filter(process -> process.parent() == xServer.parent())
                .filter(process ->
                        !X_SERVERS.contains(process.name()) && !process.name().equals(CHANNEL_SERVER))
                .toList();
        return children.isEmpty() ? List.of(xServer) : children;
    }

    /** Whether the session manager that started the X server has ended. */
    boolean isOrphaned(HostProcess xServer) {
        HostProcess session = byId.get(xServer.parent());
        return session != null && !parentName(session).equals(SESSION_MANAGER);
    }

    XrdpStatus status(Map<String, Integer> orphans, SesmanLog log) {
        Set<Long> sessions = xServers().stream().map(HostProcess::parent).collect(Collectors.toSet());
        List<HostProcess> daemons = all.stream()
                .filter(process ->
                        process.name().equals(RDP_SERVER) || process.name().equals(SESSION_MANAGER))
                .filter(process -> !parentName(process).equals(process.name()) && !sessions.contains(process.pid()))
                .toList();
        return new XrdpStatus(
                daemons.stream().map(HostProcess::pid).collect(Collectors.toSet()),
                daemons.stream().anyMatch(process -> process.name().equals(SESSION_MANAGER)),
                orphans,
                log.denied(),
                log.failed());
    }

    private String parentName(HostProcess process) {
        HostProcess parent = byId.get(process.parent());
        return parent == null ? "" : parent.name();
    }
}
