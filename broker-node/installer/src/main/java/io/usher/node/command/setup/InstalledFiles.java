package io.usher.node.command.setup;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** The files of the installation that is running. */
final class InstalledFiles {
    /** Commands start from this jar where the installation has it, one folder below all others. */
    private static final String MERGED_JAR = "commands/usher.jar";

    private InstalledFiles() {}

    /** A file in its folder {@code lib}. */
    static Path inLib(String name) {
        try {
            Path jar = Path.of(InstalledFiles.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return jar.resolveSibling(jar.endsWith(MERGED_JAR) ? "../" + name : name)
                    .normalize();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the class path consists of files", e);
        }
    }
}
