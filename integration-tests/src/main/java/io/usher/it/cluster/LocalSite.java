package io.usher.it.cluster;

import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.proto.v1.BrokerStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Brokers on loopback that outlive this process: what scripts/cluster runs. Each has a folder with its configuration,
 * its log and its data.
 */
final class LocalSite {

    static final Duration STOP_LIMIT = Duration.ofSeconds(20);
    /** Without the optimizing compiler, four JVMs on a small machine start much sooner. */
    static final List<String> JVM_OPTIONS =
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx512m", "--enable-native-access=ALL-UNNAMED");

    private static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final Duration QUESTION_LIMIT = Duration.ofSeconds(1);
    /** Room for the ports of a broker, and easy to read. */
    private static final int PORT_STEP = 10;

    private final Path folder;
    private final List<BrokerAddress> brokers;
    private final Installation installation;

    /**
     * A site that may be up or down.
     *
     * @param folder of the site alone
     * @param size how many brokers; their ids are b1, b2 and so on
     * @param port of the first one's API
     */
    LocalSite(Path folder, int size, int port, Installation installation) {
        this.folder = folder;
        this.installation = installation;
        this.brokers = IntStream.range(0, size)
                .mapToObj(i -> new BrokerAddress("b" + (i + 1), "127.0.0.1", "127.0.0.1", port + i * PORT_STEP))
                .toList();
    }

    List<String> ids() {
        return brokers.stream().map(BrokerAddress::id).toList();
    }

    List<Endpoint> endpoints() {
        return brokers.stream().map(BrokerAddress::endpoint).toList();
    }

    /** The addresses of the brokers' APIs. */
    List<String> addresses() {
        return brokers.stream().map(BrokerAddress::advertised).toList();
    }

    /** The file from which scripts/usher takes the addresses while the site is up. */
    Path addressFile() {
        return folder.resolve("servers");
    }

    LocalHosts hosts() {
        return new LocalHosts(folder, addresses(), httpPort(brokers.get(0)) + 1, installation);
    }

    KnownProcess process(String id) {
        if (!ids().contains(id)) {
            throw new IllegalArgumentException("expected one of the brokers " + ids() + ", found " + id);
        }
        return new KnownProcess(id, folderOf(id).resolve("broker.pid"));
    }

    Path log(String id) {
        return folderOf(id).resolve("broker.log");
    }

    /** Starts a broker that is down. */
    void start(String id) {
        BrokerAddress broker = brokers.get(ids().indexOf(id));
        Path data = folderOf(id).resolve("data");
        Path configuration = folderOf(id).resolve("broker.yaml");
        List<String> arguments = new ArrayList<>(List.of("server", "--config", configuration.toString()));
        if (!Files.exists(data)) {
            arguments.add("--storage-first-start");
        }
        try {
            Files.createDirectories(folderOf(id));
            Files.writeString(
                    configuration,
                    new BrokerConfiguration(broker, brokers, data.toString())
                            .with(Map.of(
                                    "site.id", "demo",
                                    "monitoring.listen", "127.0.0.1:" + monitoringPort(broker),
                                    "http.listen", "127.0.0.1:" + httpPort(broker)))
                            .yaml());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the configuration of " + id, e);
        }
        process(id).start(installation.command(JVM_OPTIONS, arguments), log(id));
    }

    /** The first port after those of the broker itself. */
    private static int monitoringPort(BrokerAddress broker) {
        return broker.api() + BrokerAddress.PORTS;
    }

    /** Returns the address of the console for browsers. */
    private static int httpPort(BrokerAddress broker) {
        return monitoringPort(broker) + 1;
    }

    /** Stops a broker that is up. Returns whether it ended by itself. */
    boolean stop(String id) {
        return process(id).stop(STOP_LIMIT);
    }

    /**
     * Waits for a primary.
     *
     * @return its id
     * @throws IllegalStateException if too few brokers run for an election
     */
    String awaitPrimary() {
        try (UsherClient client = new UsherClient(endpoints())) {
            return Waiting.forValue(
                    "a primary; the brokers' logs are in " + folder, START_LIMIT, () -> primary(client));
        }
    }

    /** Waits until every broker knows the primary, so that any one of them may fail. */
    void awaitEveryBroker() {
        try (UsherClient client = new UsherClient(endpoints())) {
            for (String id : ids()) {
                Waiting.until(id + " to know the primary; see " + log(id), START_LIMIT, () -> {
                    if (process(id).find().isEmpty()) {
                        throw new IllegalStateException(id + " has ended; see " + log(id));
                    }
                    return client.status(id, QUESTION_LIMIT)
                            .filter(status -> !status.getPrimary().isEmpty())
                            .isPresent();
                });
            }
        }
    }

    private Optional<String> primary(UsherClient client) {
        requireMajority();
        return ids().stream()
                .map(id -> client.status(id, QUESTION_LIMIT))
                .flatMap(Optional::stream)
                .filter(status -> status.getRole() == BrokerStatus.Role.ROLE_PRIMARY)
                .map(BrokerStatus::getBroker)
                .findFirst();
    }

    /** With fewer brokers there can be no election, however long the wait. */
    private void requireMajority() {
        List<String> down =
                ids().stream().filter(id -> process(id).find().isEmpty()).toList();
        if (down.size() > (brokers.size() - 1) / 2) {
            throw new IllegalStateException("no broker can lead while " + String.join(" and ", down)
                    + (down.size() == 1 ? " is" : " are") + " down; their logs say why: " + log(down.get(0)));
        }
    }

    private Path folderOf(String id) {
        return folder.resolve(id);
    }
}
