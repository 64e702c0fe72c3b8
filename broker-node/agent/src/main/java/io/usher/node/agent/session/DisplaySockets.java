package io.usher.node.agent.session;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sockets between xrdp and its X servers. Each X server listens on one, Xorg in the file system and Xvnc at the TCP
 * port of its display; a connected one exists exactly while a client is attached.
 */
final class DisplaySockets {
    // Columns of /proc/net/unix: address, references, protocol, flags, type, state, inode, path. State 03 is connected.
    private static final Pattern CONNECTED =
            Pattern.compile("^\\S+ \\S+ \\S+ \\S+ \\S+ 03 +\\d+ \\S*/xrdp_display_(\\d{1,9})$", Pattern.MULTILINE);
    private static final Pattern ANY = Pattern.compile("/xrdp_display_(\\d{1,9})$", Pattern.MULTILINE);
    // Columns of ss -x: type, state, two queues, path, inode, '*', inode of the peer.
    private static final Pattern PEER = Pattern.compile(
            "^\\S+\\s+ESTAB\\s+\\d+\\s+\\d+\\s+\\S*/xrdp_display_(\\d{1,9})\\s+\\d+\\s+\\S+\\s+(\\d+)",
            Pattern.MULTILINE);

    // Columns of /proc/net/tcp: number, local and remote address, state, queues, timer, retransmits, user, timeout,
    // inode.
    private static final Pattern TCP = Pattern.compile(
            "^ *\\d+: [0-9A-F]+:([0-9A-F]{4}) [0-9A-F]+:([0-9A-F]{4}) 01 \\S+ \\S+ \\S+ +\\d+ +\\d+ +(\\d+)",
            Pattern.MULTILINE);
    private static final int FIRST_VNC_PORT = 5900;
    private static final int HEXADECIMAL = 16;

    private DisplaySockets() {}

    /** Returns the displays of VNC that have a client, from the text of {@code /proc/net/tcp}. */
    static Set<Integer> attachedByVnc(String table) {
        Set<Integer> displays = new TreeSet<>();
        Matcher matcher = TCP.matcher(table);
        while (matcher.find()) {
            displays.add(display(matcher.group(1)));
        }
        return displays;
    }

    /** Returns the inodes of the sockets that clients of a display of VNC have, from the same text. */
    static Set<Long> vncClients(String table, int display) {
        Set<Long> inodes = new TreeSet<>();
        Matcher matcher = TCP.matcher(table);
        while (matcher.find()) {
            if (display(matcher.group(2)) == display) {
                inodes.add(Long.parseLong(matcher.group(3)));
            }
        }
        return inodes;
    }

    private static int display(String port) {
        return Integer.parseInt(port, HEXADECIMAL) - FIRST_VNC_PORT;
    }

    /** Returns the displays that have a client, from the text of {@code /proc/net/unix}. */
    static Set<Integer> attached(String table) {
        return displays(CONNECTED.matcher(table));
    }

    /** Returns the displays of xrdp's Xorg that have no client, from the same text. */
    static Set<Integer> detached(String table) {
        Set<Integer> displays = displays(ANY.matcher(table));
        displays.removeAll(attached(table));
        return displays;
    }

    private static Set<Integer> displays(Matcher matcher) {
        Set<Integer> displays = new TreeSet<>();
        while (matcher.find()) {
            displays.add(Integer.parseInt(matcher.group(1)));
        }
        return displays;
    }

    /**
     * Returns the inodes of the sockets at the other end of a display's connections, from the text of {@code ss -xH}.
     */
    static Set<Long> peers(String sockets, int display) {
        Map<Long, Integer> displays = displaysOfPeers(sockets);
        displays.values().removeIf(other -> other != display);
        return displays.keySet();
    }

    /** Returns the display of each of those sockets, by its inode, from the same text. */
    static Map<Long, Integer> displaysOfPeers(String sockets) {
        Map<Long, Integer> displays = new TreeMap<>();
        Matcher matcher = PEER.matcher(sockets);
        while (matcher.find()) {
            displays.put(Long.parseLong(matcher.group(2)), Integer.parseInt(matcher.group(1)));
        }
        return displays;
    }
}
