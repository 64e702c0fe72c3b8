package io.usher.it.tunnel;

import io.usher.node.process.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stands in for a host: after a client's first packet it sends bytes as fast as they are taken. */
final class ScreenSource implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScreenSource.class);

    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());

    ScreenSource() throws IOException {
        start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private static void start(Runnable task) {
        DaemonThreads.start("screen-source", task);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                start(() -> send(client));
            }
        } catch (IOException e) {
            LOG.debug("the source has closed", e);
        }
    }

    private static void send(Socket client) {
        byte[] bytes = new byte[64 << 10];
        try (client) {
            if (client.getInputStream().read(bytes) > 0) {
                while (true) {
                    client.getOutputStream().write(bytes);
                }
            }
        } catch (IOException e) {
            LOG.debug("a client has left", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
