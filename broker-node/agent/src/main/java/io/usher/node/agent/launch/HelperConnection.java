package io.usher.node.agent.launch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of one session helper. It never blocks: a peer that sends nonsense or does not read is disconnected.
 * Not thread-safe.
 */
final class HelperConnection {
    private static final Logger LOG = LoggerFactory.getLogger(HelperConnection.class);
    private static final int MAX_LINE_BYTES = 64 << 10;

    private final SocketChannel channel;
    private final String user;
    private final Duration opened;
    private final Set<String> sent = new HashSet<>();
    /** The beginning of a line whose end has not arrived. */
    private byte[] partial = new byte[0];

    private Optional<HelperState> state = Optional.empty();
    private Optional<Duration> locked = Optional.empty();

    /**
     * Creates a connection on a non-blocking channel.
     *
     * @param user owner of the peer process, according to the kernel
     * @param opened time since boot
     */
    HelperConnection(SocketChannel channel, String user, Duration opened) {
        this.channel = channel;
        this.user = user;
        this.opened = opened;
    }

    /** Returns a buffer that {@link #read} can use, for any number of connections. */
    static ByteBuffer newBuffer() {
        return ByteBuffer.allocate(MAX_LINE_BYTES);
    }

    String user() {
        return user;
    }

    Duration opened() {
        return opened;
    }

    /** Returns the latest report; empty before the first. */
    Optional<HelperState> state() {
        return state;
    }

    /** Returns when the user last locked the screen, as time since boot. */
    Optional<Duration> locked() {
        return locked;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Reads what has arrived, up to the size of the buffer. */
    void read(ByteBuffer buffer, Duration now) {
        try {
            if (channel.read(buffer.clear().put(partial)) < 0) {
                close();
                return;
            }
            int start = 0;
            for (int end = 0; end < buffer.position(); end++) {
                if (buffer.get(end) == '\n') {
                    HelperProtocol.parse(copy(buffer, start, end)).ifPresent(reported -> take(reported, now));
                    start = end + 1;
                }
            }
            partial = copy(buffer, start, buffer.position());
            if (partial.length == MAX_LINE_BYTES) {
                throw new IOException("message longer than " + MAX_LINE_BYTES + " bytes");
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void take(HelperState reported, Duration now) {
        state = Optional.of(reported);
        locked = reported.lockAge().map(now::minus);
    }

    private static byte[] copy(ByteBuffer buffer, int start, int end) {
        byte[] bytes = new byte[end - start];
        buffer.get(start, bytes);
        return bytes;
    }

    /** Sends a request unless this connection has carried it already. */
    void sendOnce(String request) {
        if (!sent.add(request)) {
            return;
        }
        try {
            ByteBuffer line = StandardCharsets.UTF_8.encode(request + "\n");
            channel.write(line);
            if (line.hasRemaining()) {
                throw new IOException("the helper does not read its requests");
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Forgets a request that will not be sent again. */
    void forget(String request) {
        sent.remove(request);
    }

    /** At debug level, since any local user can cause it at any rate. */
    private void fail(IOException cause) {
        LOG.debug("closing the connection of a session helper of user={}: {}", user, cause.getMessage());
        close();
    }

    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("could not close the connection of a session helper", e);
        }
    }
}
