package io.usher.node.agent.session;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds the one desktop of each session process. It stays the one that was seen first, so that its user cannot hide or
 * replace it by renaming processes. Thread-safe.
 */
final class XrdpDesktops {
    private final ProcessTable processes;
    private final Map<SessionProcess, Desktop> known = new ConcurrentHashMap<>();

    private record SessionProcess(long pid, long startTicks) {
        static SessionProcess of(HostProcess process) {
            return new SessionProcess(process.pid(), process.startTicks());
        }
    }

    XrdpDesktops(ProcessTable processes) {
        this.processes = processes;
    }

    List<Desktop> find(XrdpProcesses xrdp) throws IOException {
        List<HostProcess> sessions = xrdp.sesmanProcesses();
        known.keySet().retainAll(sessions.stream().map(SessionProcess::of).collect(Collectors.toSet()));
        List<Desktop> desktops = new ArrayList<>();
        for (HostProcess session : sessions) {
            SessionProcess id = SessionProcess.of(session);
            Optional<HostProcess> server = known.containsKey(id) ? Optional.empty() : xrdp.xServer(session);
            if (server.isPresent()) {
                processes.withArguments(server.get()).flatMap(Desktop::of).ifPresent(found -> known.put(id, found));
            }
            Desktop desktop = known.get(id);
            if (desktop != null
                    && xrdp.contains(desktop.server())
                    && processes.realUid(desktop.server()).isPresent()) {
                desktops.add(desktop);
            }
        }
        return desktops;
    }
}
