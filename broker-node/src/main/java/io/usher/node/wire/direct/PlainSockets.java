package io.usher.node.wire.direct;

import io.usher.node.config.Address;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/** Transports without TLS, for loopback and Unix sockets. */
public final class PlainSockets implements Transport.Factory {

    @Override
    public Transport create(Address server) throws IOException {
        return new PlainSocket(
                server,
                server.socket().isPresent() ? SocketChannel.open(StandardProtocolFamily.UNIX) : SocketChannel.open());
    }

    @Override
    public String scheme() {
        return "http";
    }

    private record PlainSocket(Address server, SocketChannel socket) implements Transport {
        @Override
        public void connect() throws IOException {
            if (server.socket().isPresent()) {
                socket.connect(UnixDomainSocketAddress.of(server.socket().get()));
            } else {
                socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
                socket.connect(new InetSocketAddress(InetAddress.getAllByName(server.host())[0], server.port()));
            }
        }

        @Override
        public InputStream input() {
            return Channels.newInputStream(socket);
        }

        @Override
        public OutputStream output() {
            return Channels.newOutputStream(socket);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
