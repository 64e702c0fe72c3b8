package io.usher.it.desktops;

import io.usher.it.cluster.Closing;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/**
 * A network of one client machine and some session hosts, isolated from this machine's own network. Closing it removes
 * everything; if this JVM is killed, only its directory under the temporary directory is left.
 */
public final class DesktopLab implements AutoCloseable {
    private static final String NETWORK = "10.99.0.";
    private static final String DISPLAY = ":77";
    private static final List<String> COLOURS = List.of("#204060", "#604020", "#206040");
    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    private static final int WINDOW_WIDTH = 900;
    private static final int WINDOW_HEIGHT = 700;

    private final Path sourceTree;
    private final Path directory;
    private final List<LabUser> users;
    private final LabMachine client;
    private final List<DesktopHost> hosts = new ArrayList<>();
    private final List<LabServer> servers = new ArrayList<>();
    private final List<DesktopClient> clients = new ArrayList<>();

    private DesktopLab(Path sourceTree, Path directory, List<LabUser> users, LabMachine client) {
        this.sourceTree = sourceTree;
        this.directory = directory;
        this.users = users;
        this.client = client;
    }

    /**
     * Builds the network and the client machine.
     *
     * @param root directory of the source tree
     * @param users who may log on to the hosts
     */
    public static DesktopLab start(Path root, List<LabUser> users) {
        Path sourceTree = root.toAbsolutePath().normalize();
        try {
            Path directory = Files.createTempDirectory("usher-desktops-");
            LabCommand.run(List.of("chmod", "711", directory.toString()));
            Path home = Files.createDirectory(directory.resolve("client"));
            LabMachine client = LabMachine.start(sourceTree, "client", "client", home, home.resolve("machine.out"));
            DesktopLab lab = new DesktopLab(sourceTree, directory, List.copyOf(users), client);
            lab.buildNetworkOrClose();
            return lab;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make a directory for the lab", e);
        }
    }

    /** Adds a session host with the session helper, and waits until its xrdp listens. */
    public DesktopHost addHost(String name) {
        return addHost(name, files -> {});
    }

    /** The same with other settings of xrdp. */
    DesktopHost addHost(String name, Consumer<HostFiles> setUp) {
        return addPlainHost(name, files -> {
            files.takeOneTimePasswords(sourceTree);
            files.useSessionHelper();
            setUp.accept(files);
        });
    }

    /** Adds a host for {@link DesktopHost#setUp}, whose xrdp knows nothing of Usher yet. */
    DesktopHost addPlainHost(String name, Consumer<HostFiles> setUp) {
        int number = hosts.size() + 1;
        Path home = directory.resolve(name);
        HostFiles files =
                HostFiles.create(home, users, DesktopHost.SESSION_PORT, COLOURS.get((number - 1) % COLOURS.size()));
        setUp.accept(files);
        LabMachine machine = LabMachine.start(sourceTree, "host", name, home, files.log("machine.out"));
        DesktopHost host = new DesktopHost(name, NETWORK + (10 + number), files, machine);
        hosts.add(host);
        plugIn(machine, "host" + number, host.address());
        Waiting.until("xrdp of " + name + " listens", START_LIMIT, () -> host.isListening(DesktopHost.SESSION_PORT));
        return host;
    }

    Path sourceTree() {
        return sourceTree;
    }

    /** Adds a machine that boots systemd. */
    LabServer addServer(String name, LabServer.Image image) {
        int number = servers.size() + 1;
        LabServer server = LabServer.start(sourceTree, name, NETWORK + (50 + number), directory, image);
        servers.add(server);
        plugIn(server.machine(), "server" + number, server.address());
        server.machine().run("ip", "route", "add", "default", "via", NETWORK + "1");
        server.awaitStart();
        return server;
    }

    /** Gives a server another address while it runs, as DHCP may. */
    void changeAddress(LabServer server, String address) {
        server.machine().run("ip", "address", "delete", server.address() + "/24", "dev", "eth0");
        server.machine().run("ip", "address", "add", address + "/24", "dev", "eth0");
        server.machine().run("ip", "route", "add", "default", "via", NETWORK + "1");
        server.setAddress(address);
    }

    /** Changes the switch port of a server, with arguments of {@code ip link set}. */
    void setPort(LabServer server, String settings) {
        typeOnClient("ip link set server" + (servers.indexOf(server) + 1) + " " + settings);
    }

    private void plugIn(LabMachine machine, String link, String address) {
        String peer = Long.toString(machine.firstProcess());
        client.runInItsNetwork("ip", "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", peer);
        client.run("ip", "link", "set", link, "master", "lab", "up");
        machine.run("ip", "address", "add", address + "/24", "dev", "eth0");
        machine.run("ip", "link", "set", "eth0", "up");
    }

    /** Returns the command prefix that runs a command in the network of the client machine. */
    List<String> intoClientNetwork() {
        return client.intoItsNetwork();
    }

    /** Returns the command prefix that runs a command on the client's screen, in this machine's network. */
    List<String> ontoClientScreen() {
        List<String> words = new ArrayList<>(client.intoAllButItsNetwork());
        words.addAll(List.of("env", "DISPLAY=" + DISPLAY, "HOME=" + clientHome()));
        return words;
    }

    /** Returns a folder that the client machine shares with this one. */
    Path clientHome() {
        return directory.resolve("client");
    }

    /** Runs a command on the client machine, and returns what it printed. */
    public String typeOnClient(String line) {
        return client.run("bash", "-c", "export HOME=" + directory.resolve("client") + " && " + line);
    }

    /**
     * Opens a user's desktop with the output of {@code usher assign}.
     *
     * @param place position of the window on the screen, from 0
     */
    public DesktopClient connect(LabUser user, String endpoint, String ticket, int place) {
        return connect(user, endpoint, List.of("/load-balance-info:" + ticket), place);
    }

    /** Opens a user's desktop through a gateway, with a client that has no ticket. */
    DesktopClient connect(LabUser user, String gateway, int place) {
        return connect(user, gateway, List.of(), place);
    }

    /** Opens an .rdp file in a window at the left of the client machine's screen. */
    DesktopClient open(LabUser user, Path file) {
        return startClient(user, List.of(file.toString()), 0);
    }

    /** Starts the client of a server's Debian release, with its files, on the client machine's network and screen. */
    DesktopClient openWithClientOf(LabServer server, LabUser user, List<String> arguments, String... variables) {
        List<String> prefix = new ArrayList<>(client.intoItsNetwork());
        prefix.addAll(server.machine().intoAllButItsNetwork());
        prefix.add("env");
        prefix.addAll(List.of(variables));
        return startClient(prefix, user, arguments, 0);
    }

    /** Makes two monitors of the client machine's screen, until the result is closed. */
    AutoCloseable splitClientScreen() {
        String size = WINDOW_WIDTH + "/240x" + WINDOW_HEIGHT + "/185";
        client.run("xrandr", "--display", DISPLAY, "--setmonitor", "left", size + "+0+0", "screen");
        client.run("xrandr", "--display", DISPLAY, "--setmonitor", "right", size + "+" + WINDOW_WIDTH + "+0", "none");
        return () -> client.run("xrandr", "--display", DISPLAY, "--delmonitor", "left", "--delmonitor", "right");
    }

    /** Types into the window at the left. Without a window manager, the focus follows the pointer. */
    void typeIntoWindow(String text) {
        client.run("env", "DISPLAY=" + DISPLAY, "xdotool", "mousemove", "200", "200", "type", text);
    }

    /** Runs a shell line on the client machine's screen. */
    String onClientScreen(String line) {
        return client.run("env", "DISPLAY=" + DISPLAY, "sh", "-c", line);
    }

    /** Starts a client with these arguments in this machine's network, where the portals are. */
    DesktopClient openOnLoopback(LabUser user, List<String> arguments) {
        return startClient(client.intoAllButItsNetwork(), user, arguments, 0);
    }

    LabMachine clientMachine() {
        return client;
    }

    private DesktopClient connect(LabUser user, String endpoint, List<String> more, int place) {
        List<String> target = new ArrayList<>(List.of("/v:" + endpoint, "/u:" + user.name()));
        target.addAll(more);
        return startClient(user, target, place);
    }

    /** Returns the file with the output of a user's RDP clients. */
    Path clientLog(LabUser user) {
        return clientHome().resolve("client-" + user.name() + ".out");
    }

    private DesktopClient startClient(LabUser user, List<String> target, int place) {
        return startClient(client.inside(List.of()), user, target, place);
    }

    private DesktopClient startClient(List<String> prefix, LabUser user, List<String> target, int place) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                "env",
                "DISPLAY=" + DISPLAY,
                "HOME=" + directory.resolve("client"),
                "sh",
                "-c",
                // Debian's package of FreeRDP 3 has another program name.
                "exec \"$(command -v xfreerdp3 || command -v xfreerdp)\" \"$@\"",
                "xfreerdp"));
        command.addAll(target);
        command.addAll(List.of(
                "/p:" + user.password(),
                "/cert:ignore",
                "/size:" + WINDOW_WIDTH + "x" + WINDOW_HEIGHT,
                "/window-position:" + place * WINDOW_WIDTH + "x0"));
        OsProcess process = OsProcess.start("xfreerdp of " + user.name(), command, clientLog(user));
        DesktopClient opened = new DesktopClient(process);
        clients.add(opened);
        return opened;
    }

    /** Closes the windows of all RDP clients. */
    void closeClients() {
        Closing.all(clients);
        clients.clear();
    }

    /** Takes a picture of the client machine's screen. */
    public void screenshot(Path file) {
        Path taken = directory.resolve("client").resolve("screen.png");
        client.run("env", "DISPLAY=" + DISPLAY, "import", "-window", "root", taken.toString());
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.copy(taken, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the picture as " + file, e);
        }
    }

    /** How many colours there are in the place of one window on a picture. */
    public static int coloursIn(Path picture, int place) {
        try {
            var image = ImageIO.read(picture.toFile());
            Set<Integer> colours = new HashSet<>();
            int left = place * WINDOW_WIDTH;
            for (int y = 0; y < image.getHeight(); y++) {
                for (int x = left; x < Math.min(left + WINDOW_WIDTH, image.getWidth()); x++) {
                    colours.add(image.getRGB(x, y));
                }
            }
            return colours.size();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the picture " + picture, e);
        }
    }

    /** Copies what all programs of the lab have written so far, and what runs on the hosts, into a folder. */
    public void keepLogs(Path folder) {
        hosts.forEach(DesktopHost::logProcesses);
        List<Path> machines = new ArrayList<>(List.of(directory.resolve("client")));
        hosts.forEach(host -> machines.add(host.log("")));
        try {
            for (Path machine : machines) {
                Path kept = Files.createDirectories(
                        folder.resolve(directory.relativize(machine).getName(0)));
                try (Stream<Path> logs = Files.list(machine)) {
                    for (Path log : logs.filter(Files::isRegularFile).toList()) {
                        Files.copy(log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the logs in " + folder, e);
        }
    }

    @Override
    public void close() {
        List<AutoCloseable> all = new ArrayList<>(clients);
        all.addAll(hosts);
        all.addAll(servers);
        all.add(client);
        Closing.all(all);
        delete(directory);
    }

    private void buildNetworkOrClose() {
        try {
            buildNetwork();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void buildNetwork() {
        client.run("ip", "link", "add", "lab", "type", "bridge");
        client.run("ip", "address", "add", NETWORK + "1/24", "dev", "lab");
        client.run("ip", "link", "set", "lab", "up");
        String screen = (2 * WINDOW_WIDTH) + "x" + WINDOW_HEIGHT + "x24";
        client.startProgram(
                "Xvfb",
                // Without -r, a key repeats if a busy machine delays its release. Without -noreset, a client that
                // connects while the last one leaves is refused.
                List.of("Xvfb", DISPLAY, "-screen", "0", screen, "-nolisten", "tcp", "-r", "-noreset"),
                directory.resolve("client").resolve("xvfb.out"));
        Waiting.until(
                "the client has a screen",
                START_LIMIT,
                () -> client.run("ls", "/tmp/.X11-unix").contains("X77"));
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + directory, e);
        }
    }
}
