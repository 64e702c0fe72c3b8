package io.usher.it.cluster;

import io.usher.it.client.Endpoint;
import io.usher.testing.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Configures a cluster of test brokers and starts it. */
public final class ClusterBuilder {

    private int size = 3;
    private Optional<Installation> installation = Optional.empty();
    private Optional<Path> backup = Optional.empty();
    private Optional<SiteTls> tls = Optional.empty();
    private boolean relayed;
    private boolean ownDisks;
    private boolean ownClocks;
    /**
     * For brokers that run for seconds: most results of the optimizing compiler would come too late, and large pages,
     * which production brokers use as well, make the start faster.
     */
    private final List<String> jvmOptions = new ArrayList<>(
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx384m", "-XX:+UseTransparentHugePages"));

    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> settingsOfFirst = new TreeMap<>();

    ClusterBuilder() {}

    /** Sets the number of brokers; their ids are b1, b2 and so on. */
    public ClusterBuilder withBrokers(int count) {
        size = count;
        return this;
    }

    /** Sets the installation to run, if not the one of this build. */
    public ClusterBuilder from(Installation other) {
        installation = Optional.of(other);
        return this;
    }

    /** Restores this backup on every broker first. */
    public ClusterBuilder restoredFrom(Path file) {
        backup = Optional.of(file);
        return this;
    }

    /** Gives every broker a disk of its own for its storage. Needs root, see {@link #canHaveDisks}. */
    public ClusterBuilder onDisksOfTheirOwn() {
        ownDisks = true;
        return this;
    }

    /** Whether this machine and user can give brokers disks of their own. */
    public static boolean canHaveDisks(Path folder) {
        return LoopDisk.arePossible(folder);
    }

    /** Whether such disks can also fail and lose power. */
    public static boolean canHaveFailingDisks(Path folder) {
        return LoopDisk.canFail(folder);
    }

    /** Gives every broker a wall clock that can be shifted while it runs, see {@link #canHaveClocks}. */
    public ClusterBuilder withClocksOfTheirOwn() {
        ownClocks = true;
        return this;
    }

    /** Whether faketime is installed. */
    public static boolean canHaveClocks() {
        return OwnClock.library().isPresent();
    }

    /**
     * Has three brokers use TLS, if there is a CA. Only the cluster's own clients get the administrator's certificate.
     */
    public ClusterBuilder withTls(Optional<SiteTls> certificates) {
        tls = certificates;
        return this;
    }

    /** Returns the CA, if the brokers use TLS. */
    public Optional<SiteTls> tls() {
        return tls;
    }

    /** Puts a proxy into every link between brokers. */
    public ClusterBuilder withRelays() {
        relayed = true;
        return this;
    }

    /** Runs the JVMs as {@code usher server} does, without the options that save memory and time in tests. */
    public ClusterBuilder asInProduction() {
        jvmOptions.clear();
        return withJvmOptions(
                "@" + installation.orElseGet(Installation::ofThisBuild).serverOptions());
    }

    /** Adds to the command line of every broker's JVM; later options win. */
    public ClusterBuilder withJvmOptions(String... options) {
        jvmOptions.addAll(List.of(options));
        return this;
    }

    /** Sets one key in the configuration of every broker. */
    public ClusterBuilder with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Sets one key in the configuration of b1 alone. */
    public ClusterBuilder withOnFirst(String key, String value) {
        settingsOfFirst.put(key, value);
        return this;
    }

    /** Sets one key, unless it is set already. */
    public ClusterBuilder withDefault(String key, String value) {
        settings.putIfAbsent(key, value);
        return this;
    }

    /** Sets all of these keys in the configuration of every broker. */
    public ClusterBuilder withAll(Map<String, String> more) {
        settings.putAll(more);
        return this;
    }

    /**
     * Starts the brokers and returns at once.
     *
     * @param folder of this cluster alone; each broker has a folder in it
     */
    public TestCluster startIn(Path folder) {
        List<BrokerAddress> addresses = new ArrayList<>();
        for (int number = 1; number <= size; number++) {
            String id = "b" + number;
            int port = FreePorts.next(BrokerAddress.PORTS);
            // Names below localhost are loopback by RFC 6761, and a broker may use them without TLS.
            addresses.add(
                    relayed
                            ? new BrokerAddress(id, id + ".localhost", "127.0.1." + number, port)
                            : new BrokerAddress(
                                    id,
                                    "127.0.0.1",
                                    "127.0.0.1",
                                    port,
                                    tls.map(SiteTls::administrator).orElse(Endpoint.PLAIN)));
        }
        List<ServerProcess> brokers = new CopyOnWriteArrayList<>();
        Optional<Network> network =
                relayed ? Optional.of(new Network(addresses, () -> processIds(brokers))) : Optional.empty();
        brokers.addAll(addresses.stream()
                .map(address -> new ServerProcess(
                        address, folder.resolve(address.id()), launch(address, addresses, network, folder)))
                .toList());
        if (ownClocks) {
            brokers.forEach(broker -> broker.shiftClock(Duration.ZERO));
        }
        backup.ifPresent(file -> brokers.forEach(broker -> broker.restore(file)));
        Map<String, LoopDisk> disks = new TreeMap<>();
        if (ownDisks) {
            brokers.forEach(broker ->
                    disks.put(broker.id(), LoopDisk.mount(folder.resolve(broker.id() + ".img"), broker.storage())));
        }
        TestCluster cluster = new TestCluster(brokers, network, disks);
        cluster.start();
        return cluster;
    }

    private ServerProcess.Launch launch(
            BrokerAddress address, List<BrokerAddress> peers, Optional<Network> network, Path folder) {
        List<String> options = new ArrayList<>(jvmOptions);
        network.ifPresent(links -> options.add(links.jvmOption(address, folder)));
        Map<String, String> own = new TreeMap<>(settings);
        if (address.equals(peers.getFirst())) {
            own.putAll(settingsOfFirst);
        }
        tls.ifPresent(site -> {
            own.put(
                    "tls.directory",
                    site.authority().directoryOf(address.id()).path().toString());
            own.put("security.administrators", "['cn:" + SiteTls.ADMINISTRATOR + "']");
        });
        return new ServerProcess.Launch(installation.orElseGet(Installation::ofThisBuild), options, own, peers);
    }

    private static Map<String, Long> processIds(List<ServerProcess> brokers) {
        Map<String, Long> ids = new TreeMap<>();
        brokers.forEach(broker -> broker.pid().ifPresent(pid -> ids.put(broker.machine(), pid)));
        return ids;
    }
}
