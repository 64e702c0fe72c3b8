package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Listens on loopback in place of a session host and hands its connections to a test. */
public final class SessionHostStub implements AutoCloseable {
    private final BlockingQueue<Socket> arrivals = new LinkedBlockingQueue<>();
    private final ServerSocket listener;
    private final Thread acceptor;

    public SessionHostStub() throws IOException {
        listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        acceptor = new Thread(() -> {
            try {
                while (true) {
                    arrivals.add(listener.accept());
                }
            } catch (IOException e) {
                assertThat(listener.isClosed()).isTrue();
            }
        });
        acceptor.setDaemon(true);
        acceptor.start();
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    public BlockingQueue<Socket> arrivals() {
        return arrivals;
    }

    public Socket nextArrival() throws InterruptedException {
        return nextArrival(10);
    }

    public Socket nextArrival(int withinSeconds) throws InterruptedException {
        Socket host = arrivals.poll(withinSeconds, TimeUnit.SECONDS);
        assertThat(host).as("connection at the session host").isNotNull();
        return host;
    }

    /** The port takes connections until the thread has left accept(), which may be after the socket was closed. */
    @Override
    public void close() throws IOException {
        listener.close();
        Uninterruptibles.joinUninterruptibly(acceptor);
    }
}
