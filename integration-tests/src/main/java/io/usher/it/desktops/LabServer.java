package io.usher.it.desktops;

import io.usher.it.cluster.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/**
 * A machine of the lab as it is after a fresh installation: with systemd, and with files of its own, which end with it.
 */
public final class LabServer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String FIND_GROUPS = """
            groups="$(findmnt --noheadings --first-only --output TARGET --types cgroup2)/$0"
            """;
    private static final String REMOVE_GROUPS = FIND_GROUPS + """
            [ ! -d "$groups" ] || find "$groups" -depth -type d -exec rmdir {} \\;
            """;

    /**
     * What a server boots.
     *
     * @param root a root file system, which stays unchanged
     * @param withServices whether the services that are enabled there start, such as xrdp
     */
    record Image(Path root, boolean withServices) {
        static final Image THIS_MACHINE = new Image(Path.of("/"), false);
    }

    private final String name;
    private final String cgroup;
    private final LabMachine machine;
    private String address;

    private LabServer(String name, String cgroup, String address, LabMachine machine) {
        this.cgroup = cgroup;
        this.name = name;
        this.address = address;
        this.machine = machine;
    }

    /**
     * Starts it without a network.
     *
     * @param lab the lab's directory
     */
    static LabServer start(Path sourceTree, String name, String address, Path lab, Image image) {
        Path directory = lab.resolve(name);
        try {
            Files.createSymbolicLink(Files.createDirectories(directory).resolve("system"), image.root());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + directory, e);
        }
        Path log = directory.resolveSibling(name + ".out");
        String role = image.withServices() ? "desktop-server" : "server";
        LabMachine machine = LabMachine.start(sourceTree, role, name, directory, log);
        return new LabServer(name, lab.getFileName() + "-" + name, address, machine);
    }

    /** Waits until systemd has started everything. Services that need real hardware may fail. */
    void awaitStart() {
        Waiting.until(
                name + " has started",
                LIMIT,
                () -> machine.run("sh", "-c", "systemctl is-system-running || true")
                        .matches("(running|degraded)\n"));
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
        return machine.type(line);
    }

    /** Waits for a line that a service has logged since its latest start. */
    void awaitLog(String service, String text) {
        String journal = "journalctl _PID=$(systemctl show --value -p MainPID " + service + ")";
        Waiting.until(
                service + " on " + name + " logs '" + text + "'",
                LIMIT,
                () -> type(journal).contains(text));
    }

    /** Copies a file from root's home to that on another server. */
    void copyTo(LabServer other, String file) throws IOException {
        Files.copy(file("/root/" + file), other.file("/root/" + file), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Runs curl against its own portal, whose CA it trusts. The portal may still be starting. */
    String fetchFromPortal(String arguments) {
        return type("curl --fail --silent --show-error --location --retry 6 --retry-all-errors"
                + " --cacert /var/lib/usher-gateway/portal-ca.crt " + arguments);
    }

    /** Stops or resumes all its processes at once. */
    void setFrozen(boolean isFrozen) {
        LabCommand.run(List.of("bash", "-c", "echo $1 >\"$0\"", freezer(), isFrozen ? "1" : "0"));
    }

    /** Returns the path of the file that freezes it while it holds 1. */
    String freezer() {
        return LabCommand.run(List.of("bash", "-c", FIND_GROUPS + "printf %s \"$groups/cgroup.freeze\"", cgroup));
    }

    /** Powers it off and discards its disk. */
    @Override
    public void close() {
        machine.close();
        removeGroups();
    }

    /** The kernel keeps cgroups after their processes have exited. */
    private void removeGroups() {
        LabCommand.run(List.of("bash", "-c", REMOVE_GROUPS, cgroup));
    }
}
