package io.usher.node.agent.session;

import com.google.common.base.Suppliers;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections between xrdp and its X servers. Xorg listens in the file system, and Xvnc at the TCP port of its
 * display. Any user can open a socket with such a name or port, so it counts only if the X server has it. Thread-safe.
 */
final class DisplaySockets {
    private static final Logger LOG = LoggerFactory.getLogger(DisplaySockets.class);

    // Columns of /proc/net/unix: address, references, protocol, flags, type, state, inode, path. State 03 is connected.
    private static final Pattern CONNECTED =
            Pattern.compile("\\S+ \\S+ \\S+ \\S+ \\S+ 03 +(\\d{1,18}) \\S*/xrdp_display_(\\d{1,9})");

    // Columns of ss -x: type, state, two queues, path, inode, '*', inode of the peer.
    private static final Pattern PEER = Pattern.compile(
            "^\\S+ +ESTAB +\\d+ +\\d+ +\\S*/xrdp_display_(\\d{1,9}) +([1-9]\\d*) +\\S+ +(\\d+)", Pattern.MULTILINE);

    /** Omits names with blanks or line ends, with which a user could forge columns and lines. */
    private static final List<String> COMMAND =
            List.of("ss", "--unix", "--no-header", "src", "*/xrdp_display_*", "and", "not", "src", "*[^!-~]*");

    private static final BoundedCommand RUNNER = new BoundedCommand(Duration.ofSeconds(5), 16 << 20);
    private static final int FIRST_VNC_PORT = 5900;

    private final Path proc;
    private final ProcessTable processes;
    private final SystemAccounts accounts;
    private final Listing listing;

    /** The sockets that claimed the display of each attached desktop when that was last verified. */
    private final Map<Desktop, List<Long>> verified = new HashMap<>();

    /** Returns the output of ss. */
    interface Listing {
        String read() throws SessionSourceException;
    }

    /** A connection to what seems to be a display, with the inodes of its two sockets. */
    record Link(int display, long server, long client) {}

    DisplaySockets(Path proc, SystemAccounts accounts, Listing listing) {
        this.proc = proc;
        this.processes = new ProcessTable(proc);
        this.accounts = accounts;
        this.listing = listing;
    }

    static String runSs() throws SessionSourceException {
        return RUNNER.run(COMMAND);
    }

    /** Returns the desktops that have a client. The costly checks run only when the sockets of a display change. */
    synchronized Set<Desktop> attached(List<Desktop> desktops) throws IOException {
        ListMultimap<Integer, Long> claims = unixClaims();
        vncLinks(desktops).forEach(link -> claims.put(link.display(), link.server()));
        verified.keySet().retainAll(Set.copyOf(desktops));
        verified.entrySet()
                .removeIf(known ->
                        !known.getValue().equals(claims.get(known.getKey().display())));
        Supplier<Predicate<Long>> isConnected = Suppliers.memoize(this::connectedSockets);
        for (Desktop desktop : desktops) {
            List<Long> claimed = claims.get(desktop.display());
            if (!claimed.isEmpty()
                    && !verified.containsKey(desktop)
                    && claimed.stream()
                            .filter(heldBy(desktop))
                            .anyMatch(inode ->
                                    desktop.isOfVnc() || isConnected.get().test(inode))) {
                verified.put(desktop, List.copyOf(claimed));
            }
        }
        return Set.copyOf(verified.keySet());
    }

    /** The kernel prints names as they are, so a name with a line feed adds a line of its user's choice. */
    private ListMultimap<Integer, Long> unixClaims() throws IOException {
        ListMultimap<Integer, Long> claims = ArrayListMultimap.create();
        try (BufferedReader table = Files.newBufferedReader(proc.resolve("net/unix"), StandardCharsets.ISO_8859_1)) {
            for (String text = table.readLine(); text != null; text = table.readLine()) {
                Matcher line = CONNECTED.matcher(text);
                if (line.matches()) {
                    claims.put(Integer.valueOf(line.group(2)), Long.valueOf(line.group(1)));
                }
            }
        }
        return claims;
    }

    private Predicate<Long> connectedSockets() {
        try {
            return unixLinks().stream().map(Link::server).collect(Collectors.toSet())::contains;
        } catch (SessionSourceException e) {
            LOG.debug("without ss, /proc/net/unix alone tells which desktops have a client", e);
            return inode -> true;
        }
    }

    /** Returns the connections to all displays of Xorg, and to those of Xvnc among these desktops. */
    List<Link> links(List<Desktop> desktops) throws IOException, SessionSourceException {
        return Stream.concat(unixLinks().stream(), vncLinks(desktops).stream()).toList();
    }

    boolean leadsTo(Link link, Desktop desktop) throws IOException {
        return link.display() == desktop.display() && heldBy(desktop).test(link.server());
    }

    private Predicate<Long> heldBy(Desktop desktop) throws IOException {
        try {
            return processes.sockets(desktop.server().pid())::contains;
        } catch (AccessDeniedException e) {
            return inode -> true; // An agent without CAP_SYS_PTRACE has only the display number to go by.
        }
    }

    private List<Link> unixLinks() throws SessionSourceException {
        return PEER.matcher(listing.read())
                .results()
                .map(line -> new Link(
                        Integer.parseInt(line.group(1)), Long.parseLong(line.group(2)), Long.parseLong(line.group(3))))
                .toList();
    }

    /** Any user can connect to the port of Xvnc, so only the connections of system accounts count. */
    private List<Link> vncLinks(List<Desktop> desktops) throws IOException {
        Set<Integer> ports = desktops.stream()
                .filter(Desktop::isOfVnc)
                .map(desktop -> FIRST_VNC_PORT + desktop.display())
                .collect(Collectors.toSet());
        if (ports.isEmpty()) {
            return List.of(); // On a busy host the table is long.
        }
        List<TcpSocket> ends = TcpSocket.read(
                proc,
                socket -> socket.isEstablished()
                        && socket.inode() != 0
                        && (ports.contains(socket.local().getPort())
                                || ports.contains(socket.remote().getPort())));
        Set<Long> system = accounts.uids();
        return ends.stream()
                .filter(client -> ports.contains(client.remote().getPort()) && system.contains(client.uid()))
                .flatMap(client -> ends.stream()
                        .filter(server ->
                                server.connection().equals(new HostConnection(client.local(), client.remote())))
                        .map(server ->
                                new Link(server.local().getPort() - FIRST_VNC_PORT, server.inode(), client.inode())))
                .toList();
    }
}
