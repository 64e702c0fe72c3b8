package io.usher.it.desktops;

import static java.util.Objects.requireNonNull;

import io.usher.it.cluster.Installation;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Boots lab servers with Usher's packages in root's home, and types the manual's commands on them. */
final class InstalledMachines {
    /** The release of Debian on brokers and host: trixie or bookworm. */
    static final String DEBIAN = System.getProperty("usher.lab.debian", "trixie");

    /**
     * Prefix for installations, whose class archive is created at nice 19 and would starve beside other tests. Where
     * the kernel schedules by session (autogroup), a new session keeps the installation from starving those tests.
     */
    static final String HIGH_PRIORITY = "setsid --wait nice -n -19 ";

    static final Path SOURCE_TREE = Path.of(System.getProperty("usher.source"));

    private final Map<String, LabServer> servers = new LinkedHashMap<>();
    private final List<LabServer> onDebian = new ArrayList<>();
    private final SharedClassArchive archive;
    private final DesktopLab lab;
    private final Path folder;
    private final Path debian;

    InstalledMachines(DesktopLab lab, Path folder) {
        this.lab = lab;
        this.folder = folder;
        archive = new SharedClassArchive(folder.resolve("usher.jsa"));
        debian = root(DEBIAN);
        String build = Installation.ofThisBuild().home().toString();
        LabCommand.run(List.of(SOURCE_TREE + "/scripts/package", "--installation", build, "--out", folder.toString()));
    }

    /** Returns the root file system of a release of Debian, and builds it if need be. */
    static Path root(String release) {
        // The path follows any progress messages.
        return Path.of(LabCommand.run("", List.of(SOURCE_TREE + "/scripts/lab-root", release), Duration.ofMinutes(30))
                .lines()
                .toList()
                .getLast());
    }

    LabServer bootDebian(String name, boolean withServices) throws IOException {
        LabServer server = boot(name, new LabServer.Image(debian, withServices));
        onDebian.add(server);
        return server;
    }

    LabServer boot(String name, LabServer.Image image) throws IOException {
        LabServer server = lab.addServer(name, image);
        servers.put(name, server);
        for (String deb : List.of("usher", "usher-host", "usher-host-gnome")) {
            try (DirectoryStream<Path> built = Files.newDirectoryStream(folder, deb + "_*.deb")) {
                Files.copy(built.iterator().next(), server.file("/root/" + deb + ".deb"));
            }
        }
        return server;
    }

    /** Runs a line on the machine that a prompt of the manual names, and adds it to {@code commands.txt}. */
    String type(String machine, String line) throws IOException {
        String typed = line.replace("10.0.0.100", InstalledSite.VIRTUAL_IP);
        String output = machine.equals(ManualCommand.WORKSTATION)
                ? onWorkstation(typed)
                : onServer(requireNonNull(servers.get(machine)), typed);
        Files.writeString(
                folder.resolve("commands.txt"),
                machine + ": " + line + "\n" + output + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return output;
    }

    private String onServer(LabServer server, String line) throws IOException {
        boolean sharesArchive = onDebian.contains(server) && line.matches("apt install .*\\./usher\\.deb.*");
        // apt may ask to continue.
        String prefix = (line.startsWith("apt") ? "echo y | " + HIGH_PRIORITY : "")
                + (sharesArchive ? archive.offerTo(server) : "");
        String output = server.type("export USHER_TIMEOUT=60s && " + prefix + line);
        if (sharesArchive) {
            archive.keepFrom(server);
        }
        return output;
    }

    private String onWorkstation(String line) {
        Path bin = Installation.ofThisBuild().home().resolve("bin");
        return lab.typeOnClient("cd && export USHER_TIMEOUT=60s PATH=" + bin + ":$PATH && " + line);
    }

    void saveLogs() throws IOException {
        String logs = "shopt -s nullglob; ps axfu; journalctl --no-pager;"
                + " tail -n 200 /dev/null /var/log/xrdp*.log /home/*/.xsession-errors";
        for (LabServer server : servers.values()) {
            if (server.machine().isAlive()) {
                Files.writeString(folder.resolve(server.name() + ".log"), server.type(logs));
            }
        }
    }
}
