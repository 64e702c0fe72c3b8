package io.usher.node.agent.launch;

import io.usher.node.process.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Unix socket to which session helpers connect. Every local user can, so the work that they cause is bounded by how
 * often the socket is {@linkplain #poll polled}. Used by one thread.
 */
final class HelperSocket implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HelperSocket.class);
    private static final int MAX_NEW_PER_POLL = 64;
    /** Leaves room for the helper of a session that is ending, and for sessions that were not assigned. */
    private static final int MAX_PER_USER = 4;

    private final ServerSocketChannel server;
    private final Selector selector;
    private final Thread acceptor = DaemonThreads.named("agent-helpers").newThread(this::acceptAll);
    private final BlockingQueue<Accepted> accepted = new ArrayBlockingQueue<>(MAX_NEW_PER_POLL);
    private final List<HelperConnection> connections = new ArrayList<>();
    private final ByteBuffer buffer = HelperConnection.newBuffer();

    private record Accepted(SocketChannel channel, String user) {}

    private HelperSocket(ServerSocketChannel server, Selector selector) {
        this.server = server;
        this.selector = selector;
    }

    /** Starts to listen, in place of the socket of an earlier agent. */
    static HelperSocket open(Path path) throws IOException {
        Path directory = Files.createDirectories(path.resolveSibling(""));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.deleteIfExists(path);
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(path));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
            HelperSocket socket = new HelperSocket(server, Selector.open());
            socket.acceptor.start();
            return socket;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /** Runs on a thread of its own, because looking up the name of a user may wait for a directory service. */
    private void acceptAll() {
        try {
            while (server.isOpen()) {
                acceptOne();
            }
        } catch (InterruptedException | ClosedChannelException e) {
            LOG.debug("the socket for session helpers was closed", e);
        } catch (IOException e) {
            LOG.warn("could not accept a session helper", e);
        }
    }

    private void acceptOne() throws IOException, InterruptedException {
        SocketChannel channel = server.accept();
        try {
            String user =
                    channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
            channel.configureBlocking(false);
            accepted.put(new Accepted(channel, user));
        } catch (IOException | InterruptedException e) {
            channel.close();
            throw e;
        }
    }

    /** Whether it still accepts helpers; if not, it has to be replaced. */
    boolean isListening() {
        return acceptor.isAlive();
    }

    /**
     * Takes new connections and reads what has arrived, without waiting.
     *
     * @param now time since boot
     * @return whether anything has arrived
     */
    boolean poll(Duration now) throws IOException {
        List<Accepted> arrived = new ArrayList<>();
        accepted.drainTo(arrived);
        for (Accepted next : arrived) {
            add(next, now);
        }
        int read = selector.selectNow(key -> ((HelperConnection) key.attachment()).read(buffer, now));
        connections.removeIf(connection -> !connection.isOpen());
        return read > 0;
    }

    private void add(Accepted next, Duration now) throws IOException {
        HelperConnection connection = new HelperConnection(next.channel(), next.user(), now);
        long others = connections.stream()
                .filter(other -> other.user().equals(next.user()))
                .count();
        if (others >= MAX_PER_USER) {
            connection.close();
            return;
        }
        next.channel().register(selector, SelectionKey.OP_READ, connection);
        connections.add(connection);
    }

    /** Returns the connections as of the latest poll, the oldest first. */
    List<HelperConnection> connections() {
        return List.copyOf(connections);
    }

    @Override
    public void close() throws IOException {
        acceptor.interrupt();
        connections.forEach(HelperConnection::close);
        try (selector;
                server) {
            for (Accepted waiting : accepted) {
                waiting.channel().close();
            }
        }
    }
}
