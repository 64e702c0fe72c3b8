package io.usher.it.cluster;

import io.usher.it.client.CallOutcome;
import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.GetStateDigestRequest;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The brokers of one site, each a process of its own on this machine. One thread at a time. */
public final class TestCluster implements AutoCloseable {

    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(90);
    private static final Duration QUESTION_LIMIT = Duration.ofSeconds(1);
    private static final Duration DIGEST_LIMIT = Duration.ofSeconds(10);
    /**
     * More entries than a busy site writes while all brokers are asked, and few enough to be reached soon on a busy
     * machine.
     */
    private static final int ENTRIES_AHEAD = 50;

    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(60);

    private final List<ServerProcess> brokers;
    private final Optional<Network> network;
    private final Map<String, LoopDisk> disks;
    private final UsherClient control;
    private final List<UsherClient> clients = new ArrayList<>();
    private boolean isFounded;

    TestCluster(List<ServerProcess> brokers, Optional<Network> network, Map<String, LoopDisk> disks) {
        this.brokers = new CopyOnWriteArrayList<>(brokers);
        this.network = network;
        this.disks = Map.copyOf(disks);
        this.control = new UsherClient(endpoints());
    }

    /** Returns a builder for a cluster. */
    public static ClusterBuilder aCluster() {
        return new ClusterBuilder();
    }

    /** All brokers in order of id. */
    public List<ServerProcess> brokers() {
        return List.copyOf(brokers);
    }

    /** The broker of that id. */
    public ServerProcess broker(String id) {
        return brokers.stream()
                .filter(broker -> broker.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("expected one of " + brokers + ", found " + id));
    }

    /** Starts another broker, which asks one of the others to join and waits to be added. */
    public ServerProcess startJoiningBroker(String id, ServerProcess asked) {
        ServerProcess joiner = asked.joiner(id, FreePorts.next(BrokerAddress.PORTS));
        brokers.add(joiner);
        control.add(joiner.endpoint());
        joiner.start();
        return joiner;
    }

    /** Gives a broker with empty storage a new id: at its next start it asks another to join. */
    public void reinstall(ServerProcess broker, String id, ServerProcess asked) {
        broker.reinstall(id, asked);
        control.add(broker.endpoint());
    }

    /** Adds and removes brokers. */
    public Membership membership() {
        return new Membership(control);
    }

    /** Runs a command of {@code usher} against a broker, and waits for its end. */
    public CommandResult run(ServerProcess asked, String... arguments) {
        return CommandResult.of(asked.endpoint(), List.of(arguments));
    }

    /** Removes a broker from this object, and ends it if it still runs. */
    public void forget(ServerProcess broker) {
        broker.end();
        brokers.remove(broker);
    }

    /** Returns the API addresses of all brokers. */
    public List<Endpoint> endpoints() {
        return brokers.stream().map(ServerProcess::endpoint).toList();
    }

    /** A client of all brokers, closed with the cluster. */
    public UsherClient client() {
        return client(endpoints());
    }

    /** A client of these brokers, closed with the cluster. */
    public UsherClient client(List<Endpoint> of) {
        UsherClient client = new UsherClient(of);
        clients.add(client);
        return client;
    }

    /** Starts the brokers that are down. Returns at once. */
    public void start() {
        brokers.stream().filter(broker -> broker.pid().isEmpty()).forEach(ServerProcess::start);
    }

    /**
     * Waits for a primary that a majority follows, according to the brokers that answer. The first primary founds the
     * site a moment after its election, and refuses some calls until then; so that is awaited, too.
     *
     * @throws IllegalStateException when there is none in time
     */
    public ServerProcess awaitPrimary() {
        if (!isFounded) {
            Waiting.until(
                    "a primary that has founded the site",
                    ELECTION_LIMIT,
                    () -> primary().isPresent() && hasSite());
            isFounded = true;
        }
        return Waiting.forValue("a primary that a majority follows", ELECTION_LIMIT, this::primary);
    }

    private boolean hasSite() {
        return control.call(SiteServiceGrpc.getGetSiteMethod(), GetSiteRequest.getDefaultInstance(), QUESTION_LIMIT)
                instanceof CallOutcome.Answered;
    }

    /**
     * Waits until every broker answers: a primary needs only a majority, and the others may still be starting.
     *
     * @throws IllegalStateException when one does not in time
     */
    public void awaitEveryBroker() {
        Waiting.until(
                "an answer of every broker", ELECTION_LIMIT, () -> statuses().size() == brokers.size());
    }

    private Optional<ServerProcess> primary() {
        Map<String, BrokerStatus> reported = statuses();
        for (BrokerStatus status : reported.values()) {
            long followers = reported.values().stream()
                    .filter(other ->
                            other.getPrimary().equals(status.getBroker()) && other.getTerm() == status.getTerm())
                    .count();
            if (status.getRole() == BrokerStatus.Role.ROLE_PRIMARY && followers > brokers.size() / 2) {
                return Optional.of(broker(status.getBroker()));
            }
        }
        return Optional.empty();
    }

    /** Returns the own status of each broker that answers, by id. */
    public Map<String, BrokerStatus> statuses() {
        Map<String, BrokerStatus> statuses = new ConcurrentHashMap<>();
        brokers.stream()
                .filter(ServerProcess::isRunning)
                .parallel()
                .forEach(broker -> control.status(broker.id(), QUESTION_LIMIT)
                        .ifPresent(status -> statuses.put(broker.id(), status)));
        return new TreeMap<>(statuses);
    }

    /** Returns a broker's own status, once it answers. */
    public BrokerStatus statusOf(ServerProcess broker) {
        return Waiting.forValue(
                "an answer of " + broker,
                ELECTION_LIMIT,
                () -> Optional.ofNullable(statuses().get(broker.id())));
    }

    /** Kills the primary and returns it. */
    public ServerProcess killPrimary() {
        ServerProcess primary = awaitPrimary();
        primary.kill();
        return primary;
    }

    /** Pauses the primary and returns it. */
    public ServerProcess pausePrimary() {
        ServerProcess primary = awaitPrimary();
        primary.pause();
        return primary;
    }

    /** Returns the brokers that are not the primary. */
    public List<ServerProcess> secondaries() {
        ServerProcess primary = awaitPrimary();
        return brokers.stream().filter(broker -> broker != primary).toList();
    }

    /** Sets which traffic passes between a broker and the others. Needs proxies. */
    public void setLinksOf(ServerProcess broker, LinkState state) {
        network().setAround(broker.machine(), state);
    }

    /** Sets which traffic passes on the connections that one broker opens to another. Needs proxies. */
    public void setLink(ServerProcess caller, ServerProcess callee, LinkState state) {
        network().set(caller.machine(), callee.machine(), state);
    }

    /** Isolates a broker: nothing passes between it and the others, and no connection is closed. Needs proxies. */
    public void cutOff(ServerProcess broker) {
        setLinksOf(broker, LinkState.SILENT);
    }

    /** Lets everything pass again. Needs proxies. */
    public void heal() {
        brokers.forEach(broker -> setLinksOf(broker, LinkState.OPEN));
    }

    /**
     * Lets everything pass again, except on earlier connections, which are not closed: as after a restart of a
     * firewall, or for a while with any network, since TCP retransmits at longer and longer intervals. Needs proxies.
     */
    public void healForNewConnections() {
        brokers.forEach(broker -> network().forgetConnectionsAround(broker.machine()));
        heal();
    }

    /** Returns the address for a client that reaches a broker through its proxy. */
    public Endpoint relayed(ServerProcess broker) {
        var address = network().relayOfApi(broker.address());
        return new Endpoint(broker.id(), address.getHostString(), address.getPort());
    }

    /** Sets which traffic passes between clients at the proxy and a broker. */
    public void setRelayed(ServerProcess broker, LinkState state) {
        network().set(SocketOwners.SOMEBODY, broker.machine(), state);
    }

    /** Freezes a broker's disk: writes block. Needs disks of their own. */
    public void freezeDiskOf(ServerProcess broker) {
        disk(broker).freeze();
    }

    /** Thaws the disk. */
    public void thawDiskOf(ServerProcess broker) {
        disk(broker).thaw();
    }

    /** Fills a broker's disk. Needs disks of their own. */
    public void fillDiskOf(ServerProcess broker) {
        disk(broker).fill();
    }

    /** Frees the space again. */
    public void makeRoomOnDiskOf(ServerProcess broker) {
        disk(broker).makeRoom();
    }

    /** Returns a broker's disk. Needs disks of their own. */
    public LoopDisk disk(ServerProcess broker) {
        return Optional.ofNullable(disks.get(broker.machine()))
                .orElseThrow(() -> new IllegalStateException("this cluster was built without disks of its own"));
    }

    private Network network() {
        return network.orElseThrow(() -> new IllegalStateException("this cluster was built without relays"));
    }

    /** Stops all brokers in an orderly way and starts them again. */
    public void restartAll() {
        brokers.parallelStream().forEach(ServerProcess::stop);
        start();
        awaitPrimary();
    }

    /** Deletes the storage of a broker, which must be down. */
    public void wipe(ServerProcess broker) {
        if (broker.pid().isPresent()) {
            throw new IllegalStateException(broker + " is running: stop it before its storage is wiped");
        }
        try {
            FileTree.delete(broker.storage());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot wipe " + broker.storage(), e);
        }
    }

    /** The digest of each reachable broker's state, at least of the highest revision that any of them has applied. */
    private Map<String, StateDigest> digests() {
        long revision = statuses().values().stream()
                .mapToLong(BrokerStatus::getAppliedIndex)
                .max()
                .orElse(0);
        return digests(revision);
    }

    private Map<String, StateDigest> digests(long revision) {
        // Asks all at the same time, however few cores there are: a broker that is asked late has passed a revision
        // that lay ahead.
        Map<String, StateDigest> digests = new ConcurrentHashMap<>();
        List<Thread> questions = brokers.stream()
                .filter(ServerProcess::isRunning)
                .map(broker -> new Thread(
                        () -> digest(broker, revision).ifPresent(digest -> digests.put(broker.id(), digest))))
                .toList();
        questions.forEach(Thread::start);
        questions.forEach(TestCluster::join);
        return new TreeMap<>(digests);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** The digest of every broker at one revision that lies ahead: for a site that goes on writing meanwhile. */
    public Map<String, StateDigest> digestsAhead() {
        long revision = statuses().values().stream()
                .mapToLong(BrokerStatus::getAppliedIndex)
                .max()
                .orElse(0);
        return digests(revision + ENTRIES_AHEAD);
    }

    private Optional<StateDigest> digest(ServerProcess broker, long revision) {
        return control.ask(
                        broker.id(),
                        ClusterServiceGrpc.getGetStateDigestMethod(),
                        GetStateDigestRequest.newBuilder()
                                .setMinRevision(revision)
                                .build(),
                        DIGEST_LIMIT)
                .map(response -> new StateDigest(response.getHeader().getRevision(), response.getDigest()));
    }

    /**
     * Waits until all brokers have the same state, and returns its revision.
     *
     * @throws IllegalStateException when they have not in time, or when two have different states of one revision
     */
    public long awaitEqualDigests() {
        return equalDigests().values().iterator().next().revision();
    }

    /**
     * The same as {@link #awaitEqualDigests}, but returns the digests: a moment later the brokers may be at different
     * revisions again, since hosts keep reporting.
     */
    public Map<String, StateDigest> equalDigests() {
        return Waiting.forValue("the same state on all brokers", CATCH_UP_LIMIT, () -> {
            Map<String, StateDigest> digests = digests();
            long revisions = digests.values().stream()
                    .map(StateDigest::revision)
                    .distinct()
                    .count();
            long states = digests.values().stream()
                    .map(StateDigest::digest)
                    .distinct()
                    .count();
            if (revisions == 1 && states > 1) {
                throw new IllegalStateException("brokers have different states: " + digests);
            }
            return digests.size() == brokers.size() && revisions == 1 ? Optional.of(digests) : Optional.empty();
        });
    }

    @Override
    public void close() {
        List<AutoCloseable> all = new ArrayList<>(clients);
        all.add(control);
        // A process with a frozen disk cannot end.
        disks.values().forEach(disk -> all.add(disk::thaw));
        brokers.forEach(broker -> all.add(broker::end));
        all.addAll(disks.values());
        network.ifPresent(all::add);
        Closing.all(all);
    }

    /**
     * The state of a broker.
     *
     * @param revision that it is of
     * @param digest SHA-256 in hexadecimal
     */
    public record StateDigest(long revision, String digest) {}
}
