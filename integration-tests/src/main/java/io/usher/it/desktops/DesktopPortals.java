package io.usher.it.desktops;

import io.usher.it.cluster.Closing;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Portals on this machine's loopback address, where its browsers reach them, for the hosts of the lab. */
final class DesktopPortals implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final DesktopSite site;
    private final Path folder;
    private final List<OsProcess> processes = new ArrayList<>();

    /** A gateway with a portal. */
    record RunningPortal(int port, OsProcess process, Path log) {}

    /** @param folder gets configurations and logs */
    DesktopPortals(DesktopSite site, Path folder) {
        this.site = site;
        this.folder = folder;
    }

    /** Gives a host a route on this machine's loopback address, through a socket in the file system that both share. */
    void reach(DesktopHost host) {
        int port = FreePorts.next(1);
        Path socket = host.log("door.socket");
        host.start("door-bridge", List.of("socat", "UNIX-LISTEN:" + socket + ",fork,mode=600", tcp(host.endpoint())));
        processes.add(OsProcess.start(
                "bridge to " + host.name(),
                List.of(
                        "socat",
                        "TCP4-LISTEN:" + port + ",bind=127.0.0.1,fork,reuseaddr,nodelay,backlog=64",
                        "UNIX-CONNECT:" + socket),
                host.log("door-bridge.out")));
        site.route(host, "127.0.0.1:" + port);
    }

    private static String tcp(String endpoint) {
        return "TCP4:" + endpoint + ",nodelay";
    }

    /**
     * Starts a gateway, and returns when its portal takes connections.
     *
     * @param portal further lines of the section portal
     * @param more further sections of the configuration
     */
    RunningPortal start(String name, String portal, String more) {
        int port = FreePorts.next(1);
        Path file = folder.resolve(name + ".yaml");
        Path log = folder.resolve(name + ".log");
        write(file, "portal:\n  listen: 127.0.0.1:" + port + "\n  resource: desktop\n" + portal.indent(2) + more);
        OsProcess process = OsProcess.start(name, site.gatewayCommand("--config=" + file), log);
        processes.add(process);
        Waiting.until("the portal listens, see " + log, LIMIT, () -> read(log).contains("the portal is at"));
        return new RunningPortal(port, process, log);
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    @Override
    public void close() {
        Closing.all(processes.stream()
                .<AutoCloseable>map(process -> () -> process.stop(LIMIT))
                .toList());
    }
}
