package io.usher.node.api.server;

import io.grpc.Server;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A Unix domain socket at which the API is served to root and to the user of this process alone: the kernel lets nobody
 * else open the file. So its callers need no certificate.
 *
 * @param file the socket
 * @param server listens there once it is open
 */
record LocalSocket(Path file, Server server) {

    private static final String OWNER_ALONE = "rw-------";

    /**
     * Starts to listen.
     *
     * @throws IOException when the file cannot be used; says what to do
     */
    void open() throws IOException {
        try {
            removeWhatWasLeft();
            server.start();
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(OWNER_ALONE));
        } catch (IOException e) {
            server.shutdownNow();
            throw new IOException(
                    "cannot listen at the socket " + file + ": " + e.getMessage() + "; set another api.socket", e);
        }
    }

    /** A process that was killed leaves its socket. One that another process serves stays. */
    private void removeWhatWasLeft() throws IOException {
        if (!Files.exists(file)) {
            if (!Files.isDirectory(file.resolveSibling("."))) {
                throw new IOException("its directory does not exist");
            }
            return;
        }
        if (isServed()) {
            throw new IOException("another process is listening on it");
        }
        Files.delete(file);
    }

    private boolean isServed() throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
            throw new IOException("the file is not a socket");
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(file));
        } catch (IOException e) {
            // Refused: nobody listens.
            return false;
        }
    }
}
