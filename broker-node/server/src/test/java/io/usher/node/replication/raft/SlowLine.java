package io.usher.node.replication.raft;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/** A relay in front of a port on loopback that lets so many bytes a second through, of all connections together. */
public final class SlowLine implements AutoCloseable {

    /** Two packets or three: heartbeats do not wait for long behind a snapshot. */
    private static final int CHUNK_BYTES = 4 << 10;

    private static final double NANOS = 1e9;

    private final ServerSocket listener = new ServerSocket();
    private final InetSocketAddress target;
    private final double bytesPerSecond;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    /** The bytes that each connection has carried to the target, by its socket towards the caller. */
    private final Map<Socket, Long> carried = new ConcurrentHashMap<>();

    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();
    private volatile boolean dropsAll;
    private final Object line = new Object();
    /** Guarded by the line. */
    private long freeAt = System.nanoTime();

    /** @param target host and port */
    public SlowLine(String target, int bytesPerSecond) throws IOException {
        this.target = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), Integer.parseInt(target.substring(target.lastIndexOf(':') + 1)));
        this.bytesPerSecond = bytesPerSecond;
        // What lies in buffers has passed for the sender, but has not arrived.
        listener.setReceiveBufferSize(CHUNK_BYTES);
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        begin(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /**
     * Loses everything from now on that comes over the connection that has carried the most bytes, and does not close
     * it, as a firewall does that has forgotten a connection.
     */
    void forgetBusiestConnection() {
        forgotten.add(Collections.max(carried.entrySet(), Map.Entry.comparingByValue())
                .getKey());
    }

    /** Loses everything from now on, and refuses no connection, as a firewall does that drops packets. */
    public void dropAll() {
        dropsAll = true;
    }

    private static void begin(Runnable work) {
        Thread thread = new Thread(work, "slow-line");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket caller = listener.accept();
                Socket callee = connectFor(caller);
                sockets.addAll(List.of(caller, callee));
                begin(() -> pass(caller, callee, caller));
                begin(() -> pass(callee, caller, caller));
            } catch (IOException e) {
                // Closed, or nobody listens there yet: the caller tries again.
            }
        }
    }

    private Socket connectFor(Socket caller) throws IOException {
        try {
            return new Socket(target.getAddress(), target.getPort());
        } catch (IOException e) {
            caller.close();
            throw e;
        }
    }

    private void pass(Socket from, Socket to, Socket caller) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                if (from.equals(caller)) {
                    awaitTurn(read);
                    carried.merge(caller, (long) read, Long::sum);
                }
                if (!dropsAll && !forgotten.contains(caller)) {
                    out.write(chunk, 0, read);
                }
            }
        } catch (IOException e) {
            // One end is gone, and the other is closed with it.
            sockets.removeAll(List.of(from, to));
        }
    }

    private void awaitTurn(int bytes) {
        long until;
        synchronized (line) {
            freeAt = Math.max(freeAt, System.nanoTime()) + (long) (bytes * NANOS / bytesPerSecond);
            until = freeAt;
        }
        for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
