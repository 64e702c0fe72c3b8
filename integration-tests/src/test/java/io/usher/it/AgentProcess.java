package io.usher.it;

import io.usher.it.cluster.ConfigurationText;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An {@code usher agent} in a process of its own. */
public final class AgentProcess implements AutoCloseable {

    private final OsProcess process;

    private AgentProcess(OsProcess process) {
        this.process = process;
    }

    /**
     * Starts one whose sessions exist only in it.
     *
     * @param folder for its configuration and log, of the site
     * @param settings beyond what it needs; with {@code simulate.hosts} above one, hosts have a number behind the id
     */
    public static AgentProcess start(
            TestCluster cluster, Path folder, String host, String pool, Map<String, String> settings) {
        return start(Installation.ofThisBuild(), cluster, folder, simulated(host, pool, settings), List.of());
    }

    /** The same, of any release. */
    public static AgentProcess of(Installation release, TestCluster cluster, Path folder, String host, String pool) {
        return start(release, cluster, folder, simulated(host, pool, Map.of()), List.of());
    }

    private static Map<String, String> simulated(String host, String pool, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        all.put("host.id", host);
        all.put("host.pool", pool);
        all.put("source", "simulate");
        return all;
    }

    /** Starts the agent of this machine for the pool "office"; it looks for applications in these XDG directories. */
    public static AgentProcess ofThisMachine(TestCluster cluster, Path folder, String host, String dataDirectories) {
        Map<String, String> settings = Map.of("host.id", host, "host.pool", "office", "source", "xrdp");
        return start(
                Installation.ofThisBuild(),
                cluster,
                folder,
                settings,
                List.of("env", "XDG_DATA_DIRS=" + dataDirectories));
    }

    /** Starts one that takes its sessions from a file, and keeps its own files in the folder, as under systemd. */
    public static AgentProcess reading(TestCluster cluster, Path folder, String host, String pool, Path sessions) {
        Map<String, String> settings = Map.of(
                "host.id",
                host,
                "host.pool",
                pool,
                "source",
                "command",
                "commands.list",
                "['cat', '" + sessions + "']",
                "commands.end",
                "['false', '{key}']",
                "commands.disconnect",
                "['false', '{key}']");
        return start(
                Installation.ofThisBuild(), cluster, folder, settings, List.of("env", "STATE_DIRECTORY=" + folder));
    }

    private static AgentProcess start(
            Installation release, TestCluster cluster, Path folder, Map<String, String> settings, List<String> prefix) {
        Map<String, String> all = new TreeMap<>(settings);
        String host = Objects.requireNonNull(all.get("host.id"));
        all.put("host.endpoint", "127.0.0.1:" + FreePorts.next(1));
        all.put(
                "brokers",
                cluster.endpoints().stream()
                        .map(broker -> "'" + broker.address() + "'")
                        .collect(Collectors.joining(", ", "[", "]")));
        Path configuration = folder.resolve(host + ".yaml");
        try {
            Files.writeString(configuration, ConfigurationText.yaml(all));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + configuration, e);
        }
        List<String> command = new ArrayList<>(prefix);
        command.addAll(release.command(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx128m"),
                List.of("agent", "--config", configuration.toString())));
        return new AgentProcess(OsProcess.start(host, command, folder.resolve(host + ".log")));
    }

    /** Ends it at once, without a word to any broker. */
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            kill();
        }
    }
}
