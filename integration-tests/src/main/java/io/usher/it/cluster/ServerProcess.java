package io.usher.it.cluster;

import io.usher.it.client.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A broker as a process of its own, over all its restarts. Its folder holds the configuration, the log of its output
 * and its storage. Not thread-safe.
 */
public final class ServerProcess {

    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(60);

    private final Path folder;
    private final Launch defaultLaunch;
    private BrokerAddress address;
    private Launch launch;
    private Optional<OwnClock> clock = Optional.empty();
    private Optional<OsProcess> process = Optional.empty();
    private boolean paused;
    private boolean founded;
    private int starts;

    /**
     * How a broker is started.
     *
     * @param jvmOptions options of the broker's JVM
     * @param settings configuration beyond what the cluster sets
     * @param peers all brokers of the site
     */
    record Launch(
            Installation installation,
            List<String> jvmOptions,
            Map<String, String> settings,
            List<BrokerAddress> peers) {

        Launch {
            jvmOptions = List.copyOf(jvmOptions);
            settings = Map.copyOf(settings);
            peers = List.copyOf(peers);
        }
    }

    ServerProcess(BrokerAddress address, Path folder, Launch launch) {
        this.address = address;
        this.folder = folder;
        this.defaultLaunch = launch;
        this.launch = launch;
    }

    /** Makes the broker run another build from its next start on, with more JVM options than before. */
    public void switchTo(Installation other, String... moreJvmOptions) {
        List<String> options = new ArrayList<>(defaultLaunch.jvmOptions());
        options.addAll(List.of(moreJvmOptions));
        launch = new Launch(other, options, defaultLaunch.settings(), defaultLaunch.peers());
    }

    /** Returns a broker of the same installation that will ask this one to join. */
    ServerProcess joiner(String id, int port) {
        Map<String, String> settings = new TreeMap<>(launch.settings());
        settings.put("api.listen", "127.0.0.1:" + port);
        settings.put("join", address.advertised());
        Launch other = new Launch(launch.installation(), launch.jvmOptions(), settings, List.of());
        return new ServerProcess(
                new BrokerAddress(id, "127.0.0.1", "127.0.0.1", port), folder.resolveSibling(id), other);
    }

    /** Turns it into a new broker at the same address, which will ask another to join. Its storage must be empty. */
    void reinstall(String id, ServerProcess asked) {
        Map<String, String> settings = new TreeMap<>(launch.settings());
        settings.put("api.listen", address.advertised());
        settings.put("join", asked.address.advertised());
        launch = new Launch(launch.installation(), launch.jvmOptions(), settings, List.of());
        address = new BrokerAddress(id, address.host(), address.ip(), address.api());
    }

    /**
     * Sets its wall clock ahead of this machine's, or behind it. The first call takes effect at the next start, later
     * ones within a second. Needs faketime.
     */
    public void shiftClock(Duration offset) {
        clock = Optional.of(OwnClock.shiftedBy(offset, folder));
    }

    /** The name of its address, disk and folder: the id of the first broker that had them. */
    public String machine() {
        return String.valueOf(folder.getFileName());
    }

    /** Its id. */
    public String id() {
        return address.id();
    }

    /** Returns the address of its API for this process. */
    public Endpoint endpoint() {
        return address.endpoint();
    }

    BrokerAddress address() {
        return address;
    }

    /** Its own folder. */
    public Path folder() {
        return folder;
    }

    /** Returns the folder of its log and snapshots. */
    public Path storage() {
        return folder.resolve("data");
    }

    /** Returns the file with its output since the first start. */
    public Path log() {
        return folder.resolve("broker.log");
    }

    /** Returns the id of its present process; empty when it is down. */
    public Optional<Long> pid() {
        return process.filter(OsProcess::isAlive).map(OsProcess::pid);
    }

    /** Whether it is up and not paused. */
    public boolean isRunning() {
        return process.filter(OsProcess::isAlive).isPresent() && !paused;
    }

    /** How often it has been started. */
    public int starts() {
        return starts;
    }

    /** Starts the broker with its existing storage. Returns at once. */
    public void start() {
        if (process.filter(OsProcess::isAlive).isPresent()) {
            throw new IllegalStateException(id() + " is running: stop it first");
        }
        Path configuration = configure();
        List<String> arguments = new ArrayList<>(List.of("server", "--config", configuration.toString()));
        if (!founded && !launch.peers().isEmpty()) {
            arguments.add("--storage-first-start");
        }
        List<String> command =
                new ArrayList<>(clock.map(OwnClock::commandPrefix).orElse(List.of()));
        command.addAll(launch.installation().command(launch.jvmOptions(), arguments));
        process = Optional.of(OsProcess.start(id(), command, log()));
        founded = true;
        paused = false;
        starts++;
    }

    private Path configure() {
        Path configuration = folder.resolve("broker.yaml");
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    configuration,
                    new BrokerConfiguration(address, launch.peers(), storage().toString())
                            .with(launch.settings())
                            .yaml());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the configuration of " + id(), e);
        }
        return configuration;
    }

    /** Restores a backup on the broker, which must never have been started. */
    public void restore(Path backup) {
        List<String> arguments = List.of(
                "backup", "restore", backup.toString(), "--config", configure().toString());
        int exit = OsProcess.start(id(), launch.installation().command(launch.jvmOptions(), arguments), log())
                .awaitEnd(RESTORE_LIMIT);
        if (exit != 0) {
            throw new IllegalStateException(id() + " could not be restored, exit status " + exit + "; see " + log());
        }
        founded = true;
    }

    /** Ends it at once: SIGKILL. */
    public void kill() {
        running().kill();
    }

    /** Pauses the broker: SIGSTOP. */
    public void pause() {
        running().pause();
        paused = true;
    }

    /** Resumes it after {@link #pause()}. */
    public void resume() {
        running().resume();
        paused = false;
    }

    /** Asks it to end and waits until it has. */
    public int stop() {
        return running().stop(STOP_LIMIT);
    }

    /** Ends the broker in any possible way. Does nothing when it is down. */
    public void end() {
        process.filter(OsProcess::isAlive).ifPresent(OsProcess::kill);
    }

    /**
     * Waits until it has ended by itself, and returns its exit status.
     *
     * @throws IllegalStateException when it has not ended in time
     */
    public int awaitEnd(Duration limit) {
        return process.orElseThrow().awaitEnd(limit);
    }

    private OsProcess running() {
        return process.filter(OsProcess::isAlive)
                .orElseThrow(() -> new IllegalStateException(id() + " is not running; its log is " + log()));
    }

    @Override
    public String toString() {
        return id();
    }
}
