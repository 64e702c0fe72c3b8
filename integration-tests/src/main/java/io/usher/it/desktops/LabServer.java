package io.usher.it.desktops;

import io.usher.it.cluster.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A machine of the lab as it is after a fresh installation: with systemd, and with files of its own, which end with it.
 * It has the programs of this machine, and none of its services.
 */
public final class LabServer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String REMOVE_GROUPS = """
            groups="$(findmnt --noheadings --first-only --output TARGET --types cgroup2)/usher-lab-$0"
            [ ! -d "$groups" ] || find "$groups" -depth -type d -exec rmdir {} \\;
            """;

    private final String name;
    private final LabMachine machine;
    private String address;

    private LabServer(String name, String address, LabMachine machine) {
        this.name = name;
        this.address = address;
        this.machine = machine;
    }

    /**
     * Starts it without a network.
     *
     * @param directory for its files
     */
    static LabServer start(Path sourceTree, String name, String address, Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + directory, e);
        }
        Path log = directory.resolveSibling(name + ".out");
        return new LabServer(name, address, LabMachine.start(sourceTree, "server", name, directory, log));
    }

    /** Waits until systemd has started everything. */
    void awaitStart() {
        Waiting.until(
                name + " has started",
                LIMIT,
                () -> machine.run("sh", "-c", "systemctl is-system-running || true")
                        .startsWith("running"));
    }

    /** Name of the machine. */
    public String name() {
        return name;
    }

    /** Address on the lab's network. */
    public String address() {
        return address;
    }

    void setAddress(String address) {
        this.address = address;
    }

    /** Returns the path by which this machine reaches one of its files. */
    Path file(String path) {
        return Path.of("/proc/" + machine.firstProcess() + "/root" + path);
    }

    LabMachine machine() {
        return machine;
    }

    /**
     * Types a line into a shell of root, and returns what it printed.
     *
     * @throws IllegalStateException if it ended with another status than 0; says what it printed
     */
    public String type(String line) {
        return machine.type("cd /root && " + line);
    }

    /** Powers it off and discards its disk. */
    @Override
    public void close() {
        machine.close();
        removeGroups();
    }

    /** The kernel keeps cgroups after their processes have exited. */
    private void removeGroups() {
        LabCommand.run(List.of("bash", "-c", REMOVE_GROUPS, name));
    }
}
