package io.usher.node.command.leave;

import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a file or directory under another name, so that the next command finds none. Deletes nothing. */
final class SetAside implements SetupStep {
    private final Path file;
    private final Path old;
    private boolean isMountPoint;

    SetAside(Path file) {
        this.file = file;
        this.old = Stream.iterate(1, number -> number + 1)
                .map(number -> file.resolveSibling(file.getFileName() + (number == 1 ? ".old" : ".old." + number)))
                .filter(name -> !Files.exists(name, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public String what() {
        return "rename " + file + " to " + old.getFileName();
    }

    @Override
    public boolean isDone() {
        return !Files.exists(file);
    }

    @Override
    public void run() {
        try {
            isMountPoint = !Files.getAttribute(file, "unix:dev", LinkOption.NOFOLLOW_LINKS)
                    .equals(Files.getAttribute(file.toAbsolutePath().resolveSibling("."), "unix:dev"));
            if (!isMountPoint) {
                Files.move(file, old);
            }
        } catch (IOException e) {
            throw WrittenConfiguration.failed(file, e);
        }
    }

    @Override
    public Optional<String> leftToDo() {
        return isMountPoint
                ? Optional.of("it is a mount point; empty it before this machine joins a site again")
                : Optional.empty();
    }
}
