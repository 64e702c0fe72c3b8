package io.usher.node.agent;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** A session helper that a test speaks for. Its JSON has single quotes, to keep tests readable. */
final class FakeHelper implements AutoCloseable {
    private final SocketChannel channel;
    private final BufferedReader requests;

    FakeHelper(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        requests = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
    }

    /** Reports the state of display 10. */
    void report(String fields) throws IOException {
        send("{'type':'state','display':10," + fields + "}\n");
    }

    void send(String text) throws IOException {
        channel.write(StandardCharsets.UTF_8.encode(text.replace('\'', '"')));
    }

    /** Waits for the next request; empty when the agent has closed the connection. */
    Optional<String> next() throws IOException {
        return Optional.ofNullable(requests.readLine()).map(line -> line.replace('"', '\''));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
