package io.usher.node.agent.session;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the display that a client has reached. Its logon is inside TLS, but xrdp serves each client in a process of its
 * own, which has the client's socket and one to the X server.
 */
final class XrdpConnections {
    // Columns of /proc/net/tcp: number, local and remote address, state (01 is established), queues, timer,
    // retransmits, user, timeout, inode.
    private static final String END = "((?:[0-9A-F]{8})+:[0-9A-F]{4})";
    private static final Pattern ESTABLISHED = Pattern.compile(
            "^ *\\d+: " + END + " " + END + " 01 \\S+ \\S+ \\S+ +\\d+ +\\d+ +(\\d+)", Pattern.MULTILINE);

    /** By the inode of xrdp's socket. */
    private final Map<Long, HostConnection> clients = new HashMap<>();

    /** By the inode of xrdp's socket. */
    private final Map<Long, Integer> displays;

    /**
     * Reads the sockets of a host.
     *
     * @param tcp the text of {@code /proc/net/tcp} and {@code /proc/net/tcp6}
     * @param unix the output of {@code ss -xH}
     * @param vncDisplays the displays of Xvnc, which listen at TCP ports
     */
    XrdpConnections(Set<HostConnection> wanted, String tcp, String unix, List<Integer> vncDisplays) throws IOException {
        displays = new HashMap<>(DisplaySockets.displaysOfPeers(unix));
        for (int display : vncDisplays) {
            DisplaySockets.vncClients(tcp, display).forEach(inode -> displays.put(inode, display));
        }
        Matcher line = ESTABLISHED.matcher(tcp);
        while (line.find()) {
            HostConnection connection = new HostConnection(address(line.group(2)), address(line.group(1)));
            if (wanted.contains(connection)) {
                clients.put(Long.parseLong(line.group(3)), connection);
            }
        }
    }

    /**
     * Returns the display of each wanted connection that has one.
     *
     * @param servers the processes of xrdp
     * @throws SessionSourceException if one process serves all clients
     */
    Map<HostConnection, Integer> trace(List<HostProcess> servers, ProcessTable processes)
            throws IOException, SessionSourceException {
        Map<HostConnection, Integer> traced = new HashMap<>();
        for (HostProcess server : servers) {
            Set<Long> sockets = processes.sockets(server.pid());
            Optional<HostConnection> client =
                    sockets.stream().filter(clients::containsKey).findFirst().map(clients::get);
            Optional<Integer> display =
                    sockets.stream().filter(displays::containsKey).findFirst().map(displays::get);
            if (client.isPresent() && display.isPresent()) {
                if (servers.stream().noneMatch(listener -> listener.pid() == server.parent())) {
                    throw SessionSourceException.unsupported(
                            "tell clients apart: xrdp serves them in one process; set fork=true in xrdp.ini");
                }
                traced.put(client.get(), display.get());
            }
        }
        return traced;
    }

    /** The kernel prints an address as words of four bytes, each in the byte order of the machine. */
    private static InetSocketAddress address(String text) throws IOException {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int word = 0; word < colon; word += 2 * Integer.BYTES) {
            bytes.putInt(HexFormat.fromHexDigits(text, word, word + 2 * Integer.BYTES));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes.array()), HexFormat.fromHexDigits(text, colon + 1, text.length()));
    }
}
