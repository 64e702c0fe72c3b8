package io.usher.it.desktops;

import io.usher.it.cluster.Closing;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A session host of the lab: xrdp, its users, and the programs that are started on it. */
public final class DesktopHost implements AutoCloseable {
    /** Port of each host's RDP listener in the lab's network. */
    public static final int DOOR_PORT = 3389;

    /** Port of a gateway in the lab's network. */
    static final int GATEWAY_PORT = 3391;

    /** Port of xrdp on the host's loopback address. */
    public static final int SESSION_PORT = 3390;

    /** Where every user of a host can read the installation of Usher; see {@code desktop-machine.sh}. */
    static final String INSTALLATION = "/run/usher-lab";

    private final String name;
    private final String address;
    private final HostFiles files;
    private final LabMachine machine;
    private final List<OsProcess> bridges = new ArrayList<>();

    DesktopHost(String name, String address, HostFiles files, LabMachine machine) {
        this.name = name;
        this.address = address;
        this.files = files;
        this.machine = machine;
    }

    /** Name of the host and of the machine. */
    public String name() {
        return name;
    }

    /** Address on the lab's network. */
    public String address() {
        return address;
    }

    /** Returns the address for clients, host:port. */
    public String endpoint() {
        return address + ":" + DOOR_PORT;
    }

    /** Returns the address of a gateway that runs on it, host:port. */
    public String gateway() {
        return address + ":" + GATEWAY_PORT;
    }

    /** Returns the log file of a program. */
    public Path log(String program) {
        return files.log(program);
    }

    /** Returns the folder with the users' home folders. */
    Path homes() {
        return files.directory().resolve("home");
    }

    LabMachine machine() {
        return machine;
    }

    /** Gives it a printer and a menu, and runs {@code usher host setup} with its agent's configuration. */
    void setUp(Path sourceTree) {
        machine.run(
                sourceTree.resolve("scripts/lib/demo-host.sh").toString(),
                files.directory().toString(),
                System.getProperty("java.home"));
    }

    /** Starts a program on the host. It ends with the host at the latest. */
    public OsProcess start(String program, List<String> command) {
        return machine.startProgram(program, command, log(program + ".out"));
    }

    /**
     * Makes a port of this machine's loopback address reachable at the same port of the host's, through a socket in the
     * file system that both share: neither listens beyond loopback.
     */
    public void reachLoopback(int port) {
        Path socket = files.directory().resolve("port-" + port + ".socket");
        String here = "UNIX-LISTEN:" + socket + ",fork,mode=600";
        bridges.add(OsProcess.start(
                "bridge to port " + port, List.of("socat", here, "TCP4:127.0.0.1:" + port), log("bridge.out")));
        bridges.add(start(
                "bridge",
                List.of("socat", "TCP4-LISTEN:" + port + ",bind=127.0.0.1,fork,reuseaddr", "UNIX-CONNECT:" + socket)));
    }

    /**
     * Returns the process id, on the host, of the X server of a user's desktop: the same number is the same desktop.
     */
    public Optional<String> desktopOf(LabUser user) {
        return processOf(user, "Xorg").or(() -> processOf(user, "Xvnc"));
    }

    /** Changes a setting in xrdp's files while it runs. */
    void set(String file, String key, String value) {
        files.set(file, key, value);
    }

    /** Stops xrdp as a crash would. Its session manager and the desktops keep running. */
    void killXrdp() {
        machine.run("pkill", "-KILL", "--exact", "xrdp");
        Waiting.until("xrdp has ended", Duration.ofSeconds(30), () -> !isListening(SESSION_PORT));
    }

    void startXrdp() {
        start("xrdp", List.of("sh", "-c", "rm -f /run/xrdp/xrdp.pid; exec xrdp --nodaemon"));
    }

    /** Has xrdp present another certificate from its next connection on. */
    void useCertificate(Credentials credentials) throws IOException {
        Path folder = files.directory().resolve("etc/xrdp");
        String stem = "tls-" + credentials.certificate().getSerialNumber();
        PemFiles.write(folder, stem, credentials);
        // Newer versions of xrdp read the key as a user of their own.
        Files.setPosixFilePermissions(folder.resolve(stem + ".key"), PosixFilePermissions.fromString("rw-r--r--"));
        files.set("xrdp.ini", "certificate", "/etc/xrdp/" + stem + ".crt");
        files.set("xrdp.ini", "key_file", "/etc/xrdp/" + stem + ".key");
    }

    /** Whether something on it listens at a port. */
    boolean isListening(int port) {
        return machine.run("ss", "-H", "-l", "-t", "-n").contains(":" + port + " ");
    }

    /** Whether a client is attached to any desktop here: then the X server's socket has a peer. */
    boolean hasClient() {
        return machine.run("ss", "-H", "-x", "state", "established").contains("/xrdp_display_");
    }

    /** The same for Xvnc on xrdp's first display. */
    boolean hasVncClient() {
        return !machine.run("ss", "-H", "-t", "state", "established", "sport = :5910")
                .isBlank();
    }

    /** Whether a window with a message is open on the user's desktop. */
    boolean showsMessageTo(LabUser user) {
        return Stream.of("gxmessage", "zenity", "xmessage")
                .anyMatch(program -> processOf(user, program).isPresent());
    }

    /** Logs a user off as the menu of the desktop does: by ending the window manager, once the desktop is complete. */
    public void logOff(LabUser user) {
        long xServer = Long.parseLong(
                desktopOf(user).orElseThrow(() -> new IllegalStateException(user + " has no desktop on " + name)));
        // Programs of the user's previous desktop may still be ending.
        Waiting.until(
                "the desktop of " + user + " has its terminal",
                Duration.ofSeconds(90),
                () -> processesOf(user, "xterm").anyMatch(pid -> Long.parseLong(pid) > xServer));
        machine.run("pkill", "--exact", "--euid", user.name(), "openbox");
    }

    /** Waits until the desktops of these users are gone, and removes the processes and files that they have left. */
    void clearUsers(List<LabUser> users) {
        // xrdp-sesman has a child for each session until it has cleaned up after it.
        Waiting.until(
                name + " has no sessions",
                Duration.ofSeconds(90),
                () -> machine.run("pgrep", "^xrdp-ses").lines().count() == 1);
        String names = users.stream().map(LabUser::name).collect(Collectors.joining(","));
        machine.run("sh", "-c", """
                pkill -KILL --euid "$1"
                findmnt --list --noheadings --output TARGET | grep -F "$2/" | xargs --no-run-if-empty umount --lazy
                find "$2" -ignore_readdir_race -mindepth 2 -delete
                """, "sh", names, homes().toString());
    }

    /** Whether one of its programs has written a text into its log. */
    boolean hasLogged(String program, String text) {
        return timesLogged(program, text) > 0;
    }

    /** Returns how many lines of a program's log contain a text. */
    long timesLogged(String program, String text) {
        try {
            String logged = Files.exists(log(program)) ? Files.readString(log(program)) : "";
            return logged.lines().filter(line -> line.contains(text)).count();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + log(program), e);
        }
    }

    /** Writes the list of running processes to the logs of the host. */
    void logProcesses() {
        try {
            Files.writeString(log("processes.out"), machine.run("ps", "-e", "-f"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + log("processes.out"), e);
        }
    }

    private Optional<String> processOf(LabUser user, String program) {
        return processesOf(user, program).findFirst();
    }

    private Stream<String> processesOf(LabUser user, String program) {
        return machine.run("ps", "-e", "-o", "user:32=,pid=,comm=")
                .lines()
                .map(line -> line.strip().split(" +"))
                .filter(fields -> fields.length == 3 && fields[0].equals(user.name()) && fields[2].equals(program))
                .map(fields -> fields[1]);
    }

    @Override
    public void close() {
        List<AutoCloseable> all = new ArrayList<>();
        all.add(machine);
        bridges.forEach(bridge -> all.add(bridge::kill));
        Closing.all(all);
    }
}
