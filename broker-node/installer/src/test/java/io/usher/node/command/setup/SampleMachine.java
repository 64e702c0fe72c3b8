package io.usher.node.command.setup;

import static org.awaitility.Awaitility.await;

import io.usher.node.command.system.SystemPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A machine in a folder, with a systemd and programs of its own. Ends what was started there. */
final class SampleMachine implements AutoCloseable {
    private final Path root;
    private final Path programs;

    SampleMachine(Path root) throws IOException {
        this.root = root;
        this.programs = Files.createDirectories(root.resolve("programs"));
        Files.createDirectories(root.resolve("run/systemd/system"));
        try (InputStream script =
                Objects.requireNonNull(SampleMachine.class.getResourceAsStream("/systemd/systemctl"))) {
            program("systemctl", new String(script.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8));
        }
    }

    Path root() {
        return root;
    }

    MachineFolders folders() {
        return new MachineFolders(root);
    }

    SystemPrograms programs() {
        return new SystemPrograms(List.of(programs));
    }

    /** Installs a program. */
    void program(String name, String script) throws IOException {
        Path file = programs.resolve(name);
        Files.writeString(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Installs a service that does nothing. */
    void unit(String name) throws IOException {
        Files.writeString(programs.resolve(name), "exec sleep 600\n");
    }

    /** Writes a file of the machine. */
    Path file(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** What systemd was asked to change. */
    List<String> changes() throws IOException {
        return Files.readAllLines(programs.resolve("systemctl.log")).stream()
                .filter(line -> !line.matches("(cat|show|is-enabled) .*"))
                .toList();
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.list(programs)) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".pid")).toList()) {
                Optional<ProcessHandle> process =
                        ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
                if (process.isPresent()) {
                    process.get().destroyForcibly();
                    // Unlike onExit, this does not wait for init to reap the zombie, which can take seconds.
                    await().until(() -> process.get().info().command().isEmpty());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
