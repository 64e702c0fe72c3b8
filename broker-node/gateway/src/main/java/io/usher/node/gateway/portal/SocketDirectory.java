package io.usher.node.gateway.portal;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The private directory of the portal's socket. A service has it below /run, because systemd-tmpfiles deletes old files
 * in the service's private /tmp, even a socket that is in use.
 */
final class SocketDirectory {

    private static final String PREFIX = "usher-portal-";

    private SocketDirectory() {}

    /** Creates it in the runtime directory that systemd names; without one, among the temporary files. */
    static Path create(Map<String, String> environment) throws IOException {
        for (String name :
                Splitter.on(':').omitEmptyStrings().split(environment.getOrDefault("RUNTIME_DIRECTORY", ""))) {
            // The variable may be inherited from a service of another user.
            if (Files.isWritable(Path.of(name))) {
                return Files.createTempDirectory(Path.of(name), PREFIX);
            }
        }
        return Files.createTempDirectory(PREFIX);
    }
}
