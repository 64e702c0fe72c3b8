package io.usher.it.desktops;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Saves half a minute on each installation but the first: machines with the same image and package would all dump the
 * same class archive, so the others get a copy of the first one's.
 */
final class SharedClassArchive {

    private static final String JAVA_HOME = "/root/shared-archive";

    /** Takes the place of java in {@code lib/archive-classes}. */
    private static final String JAVA = """
            #!/bin/sh
            for argument; do
              case "$argument" in -XX:SharedArchiveFile=*) exec cp "$JAVA_HOME/usher.jsa" "${argument#*=}" ;; esac
            done
            exec java "$@"
            """;

    private final Path copy;

    SharedClassArchive(Path copy) {
        this.copy = copy;
    }

    /** Returns a prefix for the command that installs the package on this machine. */
    String offerTo(LabServer machine) throws IOException {
        if (!Files.exists(copy)) {
            return "";
        }
        Path java = Files.createDirectories(machine.file(JAVA_HOME + "/bin")).resolve("java");
        Files.writeString(java, JAVA);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.copy(copy, machine.file(JAVA_HOME + "/usher.jsa"), StandardCopyOption.REPLACE_EXISTING);
        return "env JAVA_HOME=" + JAVA_HOME + " ";
    }

    /** Keeps the archive of a machine that has installed the package, if it is the first. */
    void keepFrom(LabServer machine) throws IOException {
        if (!Files.exists(copy)) {
            Files.copy(machine.file("/usr/lib/usher/lib/usher.jsa"), copy);
        }
    }
}
