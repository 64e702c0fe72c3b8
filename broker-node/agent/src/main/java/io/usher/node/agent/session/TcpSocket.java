package io.usher.node.agent.session;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A TCP socket as the kernel lists it.
 *
 * @param inode 0 if no process has it, as before it is accepted; the uid then means nothing
 */
record TcpSocket(InetSocketAddress local, InetSocketAddress remote, int state, long uid, long inode) {
    private static final int ESTABLISHED = 1;
    private static final int LISTENING = 10;

    private static final String END = "((?:[0-9A-F]{8})+:[0-9A-F]{4})";
    // Columns: number, local and remote address, state, queues, timer, retransmits, user, timeout, inode.
    private static final Pattern LINE =
            Pattern.compile(" *\\d+: " + END + " " + END + " ([0-9A-F]{2}) \\S+ \\S+ \\S+ +(\\d+) +\\d+ +(\\d+)");

    /** Keeps only the wanted ones in memory, since users can open any number of sockets. */
    static List<TcpSocket> read(Path proc, Predicate<TcpSocket> wanted) throws IOException {
        List<TcpSocket> sockets = new ArrayList<>();
        // A machine without IPv6 has one table only.
        for (String name : Files.exists(proc.resolve("net/tcp6")) ? List.of("tcp", "tcp6") : List.of("tcp")) {
            try (BufferedReader table =
                    Files.newBufferedReader(proc.resolve("net").resolve(name))) {
                for (String line = table.readLine(); line != null; line = table.readLine()) {
                    parse(line).filter(wanted).ifPresent(sockets::add);
                }
            }
        }
        return sockets;
    }

    boolean isEstablished() {
        return state == ESTABLISHED;
    }

    boolean isListening() {
        return state == LISTENING;
    }

    /** Returns the connection of which this is the server's end. */
    HostConnection connection() {
        return new HostConnection(remote, local);
    }

    private static Optional<TcpSocket> parse(String text) throws IOException {
        Matcher line = LINE.matcher(text);
        if (!line.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(new TcpSocket(
                address(line.group(1)),
                address(line.group(2)),
                HexFormat.fromHexDigits(line.group(3)),
                Long.parseLong(line.group(4)),
                Long.parseLong(line.group(5))));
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
