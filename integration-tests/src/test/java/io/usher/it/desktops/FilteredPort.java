package io.usher.it.desktops;

import io.usher.it.cluster.Closing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** A port on loopback at which Linux drops connection requests like a firewall, because its backlog is full. */
final class FilteredPort implements AutoCloseable {
    private final ServerSocket listener;
    private final Socket first = new Socket();
    private final Socket second = new Socket();

    FilteredPort() throws IOException {
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        first.connect(listener.getLocalSocketAddress());
        second.connect(listener.getLocalSocketAddress());
    }

    int number() {
        return listener.getLocalPort();
    }

    @Override
    public void close() {
        Closing.all(List.of(listener, first, second));
    }
}
