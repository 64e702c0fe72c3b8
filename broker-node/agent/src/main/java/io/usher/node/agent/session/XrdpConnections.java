package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the desktop that a client has reached. Its logon is inside TLS, but xrdp serves each client in a process of its
 * own, which has the client's socket and one to the X server.
 */
record XrdpConnections(Path proc, ProcessTable processes, DisplaySockets displays) {
    /** See {@link SessionSource#desktopsOf}. */
    Map<HostConnection, Set<String>> trace(Set<HostConnection> wanted, XrdpProcesses xrdp, List<Desktop> desktops)
            throws IOException, SessionSourceException {
        List<TcpSocket> clients = TcpSocket.read(
                proc, socket -> socket.isEstablished() && socket.inode() != 0 && wanted.contains(socket.connection()));
        List<DisplaySockets.Link> links = displays.links(desktops);
        Map<HostConnection, Set<String>> traced = new HashMap<>();
        clients.forEach(client -> traced.put(client.connection(), Set.of()));
        for (HostProcess server : xrdp.connections()) {
            Set<Long> sockets = processes.sockets(server.pid());
            List<HostConnection> served = clients.stream()
                    .filter(client -> sockets.contains(client.inode()))
                    .map(TcpSocket::connection)
                    .toList();
            Optional<DisplaySockets.Link> link =
                    links.stream().filter(any -> sockets.contains(any.client())).findFirst();
            for (HostConnection connection : served) {
                if (link.isEmpty()) {
                    traced.remove(connection);
                } else if (xrdp.isFork(server)) {
                    traced.put(connection, keysAt(link.get(), desktops));
                } else {
                    throw SessionSourceException.unsupported(
                            "tell clients apart: xrdp serves them in one process; set fork=true in xrdp.ini");
                }
            }
        }
        return traced;
    }

    private Set<String> keysAt(DisplaySockets.Link link, List<Desktop> desktops) throws IOException {
        Set<String> keys = new HashSet<>();
        for (Desktop desktop : desktops) {
            if (displays.leadsTo(link, desktop)) {
                keys.add(desktop.key());
            }
        }
        return keys;
    }
}
