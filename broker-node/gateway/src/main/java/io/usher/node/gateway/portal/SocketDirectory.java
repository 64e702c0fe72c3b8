package io.usher.node.gateway.portal;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The private directory of the portal's socket. A service has it below /run, because systemd-tmpfiles deletes old files
 * in the service's private /tmp, even a socket that is in use.
 */
public final class SocketDirectory {

    private static final String PREFIX = "usher-portal-";

    private SocketDirectory() {}

    /** Creates it in the runtime directory that systemd names; without one, among the temporary files. */
    static Path create(Map<String, String> environment) throws IOException {
        Optional<Path> parent = runtimeDirectory(environment);
        return parent.isPresent() ? Files.createTempDirectory(parent.get(), PREFIX) : Files.createTempDirectory(PREFIX);
    }

    /** Returns the runtime directory that systemd names. */
    public static Optional<Path> runtimeDirectory(Map<String, String> environment) {
        return Splitter.on(':')
                .omitEmptyStrings()
                .splitToStream(environment.getOrDefault("RUNTIME_DIRECTORY", ""))
                .map(Path::of)
                // The variable may be inherited from a service of another user.
                .filter(Files::isWritable)
                .findFirst();
    }
}
