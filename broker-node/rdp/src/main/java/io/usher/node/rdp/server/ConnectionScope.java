package io.usher.node.rdp.server;

import io.usher.node.nla.NlaException;
import java.io.Closeable;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sockets and threads of one client. When one of the threads ends, all end. Thread-safe. */
final class ConnectionScope {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionScope.class);

    private final List<Closeable> parts = new ArrayList<>();
    private boolean hasEnded;

    interface Task {
        void run() throws IOException, InterruptedException, NlaException;
    }

    synchronized <T extends Closeable> T own(T part) throws IOException {
        if (hasEnded) {
            part.close();
            throw new ClosedChannelException();
        }
        parts.add(part);
        return part;
    }

    void start(Task task) {
        Thread.ofVirtual().name("rdp-client").start(() -> run(task));
    }

    private void run(Task task) {
        try {
            own(Thread.currentThread()::interrupt);
            task.run();
        } catch (ProtocolException | SSLHandshakeException | NlaException | IndexOutOfBoundsException e) {
            LOG.warn("ending a connection: {}", e.getMessage());
        } catch (IOException | InterruptedException e) {
            LOG.debug("a connection has ended", e);
        } finally {
            end();
        }
    }

    private synchronized void end() {
        hasEnded = true;
        for (Closeable part : parts) {
            try {
                part.close();
            } catch (IOException e) {
                LOG.debug("a socket did not close", e);
            }
        }
        parts.clear();
    }
}
