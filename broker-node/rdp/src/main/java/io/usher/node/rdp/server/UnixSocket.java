package io.usher.node.rdp.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A connected Unix socket as a {@link Socket}, which the JDK's blocking TLS needs and offers only for TCP. */
public final class UnixSocket extends Socket {
    private final SocketChannel channel;

    public UnixSocket(SocketChannel channel) {
        this.channel = channel;
    }

    public static UnixSocket connect(Path file) throws IOException {
        return new UnixSocket(SocketChannel.open(UnixDomainSocketAddress.of(file)));
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(channel);
    }

    @Override
    public OutputStream getOutputStream() {
        return Channels.newOutputStream(channel);
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public InetAddress getInetAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
