package io.usher.node.agent.gnome;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A desktop's gnome-remote-desktop, which its leader runs for as long as this connection to it is open. */
final class Screen implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Screen.class);

    private final Path folder;
    private final SocketChannel leader;
    private final InputStream answers;
    /** Time since boot; empty until a client may connect. */
    private volatile Optional<Duration> lastInput = Optional.empty();

    Screen(Path folder) throws IOException {
        this.folder = folder;
        this.leader = SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("control")));
        this.answers = Channels.newInputStream(leader);
    }

    Path folder() {
        return folder;
    }

    /**
     * Asks for the screen, and returns its secret, or the leader's word for why there is no desktop.
     *
     * @param password for a desktop that has yet to start
     */
    String request(int keyboardLayout, String password) throws IOException {
        int length = password.getBytes(StandardCharsets.UTF_8).length;
        String request = keyboardLayout + " " + length + "\n" + password;
        leader.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
        StringBuilder line = new StringBuilder();
        // The user's process gets the connection only after this line.
        for (int next = answers.read(); next != '\n'; next = answers.read()) {
            if (next < 0) {
                throw new EOFException("the desktop has ended");
            }
            line.append((char) next);
        }
        return line.toString();
    }

    /** Waits for a byte from the user's process, whose value means nothing. Returns false at the screen's end. */
    boolean awaitSign() {
        try {
            return answers.read() >= 0;
        } catch (IOException e) {
            LOG.debug("a screen has ended", e);
            return false;
        }
    }

    void input(Duration now) {
        lastInput = Optional.of(now);
    }

    Optional<Duration> lastInput() {
        return lastInput;
    }

    @Override
    public void close() {
        try {
            leader.close();
        } catch (IOException e) {
            LOG.warn("the connection to a desktop's leader did not close", e);
        }
    }
}
