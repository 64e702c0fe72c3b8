package io.usher.it.traffic;

import io.usher.it.client.Endpoint;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.history.CommittedLog;
import io.usher.it.history.Coverage;
import io.usher.it.history.History;
import io.usher.it.history.LogKeeper;
import io.usher.it.history.LogReader;
import io.usher.it.history.Recorder;
import io.usher.it.history.Violation;
import io.usher.it.history.WatchRecord;
import io.usher.it.history.WitnessCheck;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.SessionServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a test whose whole history is checked at its end: records what clients and hosts see, keeps the brokers' logs,
 * and compares the two. One thread at a time, apart from the clients.
 */
public final class CheckedRun implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final Recorder recorder;
    private final LogKeeper keeper;
    private final List<Watcher> watchers = new ArrayList<>();
    private Optional<HostFleet> fleet = Optional.empty();
    private int clients;

    /**
     * Starts to record.
     *
     * @param folder of this run
     * @param seed of the run, for the record
     */
    public CheckedRun(TestCluster cluster, Path folder, long seed) {
        this.cluster = cluster;
        this.recorder = new Recorder(folder.resolve("history.jsonl"), seed);
        this.keeper = new LogKeeper(
                cluster.brokers().stream().map(ServerProcess::storage).toList(), folder.resolve("kept-log"));
    }

    /** The result of a run. */
    public record Result(List<Violation> violations, Coverage coverage, CommittedLog log, History history) {}

    /** Returns a named client whose calls are recorded. */
    public RecordingClient client() {
        return new RecordingClient("client-" + ++clients, cluster.client(), recorder);
    }

    /** Returns several such clients. */
    public List<RecordingClient> clients(int count) {
        List<RecordingClient> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(client());
        }
        return all;
    }

    /** Starts the hosts; once for a run. */
    public HostFleet hosts(HostFleet.Shape shape) {
        return hosts(cluster.endpoints(), shape);
    }

    /** Starts the hosts with agents that know only some brokers to begin with; once for a run. */
    public HostFleet hosts(List<Endpoint> brokers, HostFleet.Shape shape) {
        HostFleet started = new HostFleet(brokers, recorder, shape);
        fleet = Optional.of(started);
        return started;
    }

    /** Starts a watch of all sessions whose every message is checked. */
    public Watcher watch(long afterRevision) {
        List<String> brokers = cluster.brokers().stream().map(ServerProcess::id).toList();
        Watcher watcher = new Watcher("watcher-" + (watchers.size() + 1), cluster.client(), brokers, afterRevision);
        watchers.add(watcher);
        return watcher;
    }

    /** Preserves the log as it is now, before a fault can take it from the brokers' disks. */
    public void keepLog() {
        keeper.keepAll();
    }

    /** Returns the recorder, for clients that a test creates itself. */
    public Recorder recorder() {
        return recorder;
    }

    /**
     * Ends the run: all brokers must reach the same state, then they are stopped and everything is checked. The
     * workload must be over, all brokers up and all links open.
     */
    public Result finish() {
        long committed = settle();
        cluster.brokers().parallelStream().forEach(ServerProcess::stop);
        return check(LogReader.read(keeper.segments(), committed));
    }

    /** The same as {@link #finish()}, but the brokers keep running. */
    public Result finishAndLeaveRunning() {
        long committed = settle();
        return check(LogReader.read(keeper.segments(), committed));
    }

    /** Ends all traffic, and returns an index that every broker has applied since. */
    private long settle() {
        long committed = cluster.awaitEqualDigests();
        lookOnceMore();
        watchers.forEach(watcher -> Waiting.until("something that a watch shows", LIMIT, watcher::hasSeenAny));
        watchers.forEach(Watcher::close);
        fleet.ifPresent(HostFleet::close);
        return Math.max(committed, cluster.awaitEqualDigests());
    }

    /** Ends a run whose brokers cannot reach the same state, and checks it against whatever their disks hold. */
    public Result abort() {
        watchers.forEach(Watcher::close);
        fleet.ifPresent(HostFleet::close);
        cluster.brokers().forEach(ServerProcess::end);
        return check(LogReader.readAll(keeper.segments()));
    }

    private Result check(CommittedLog log) {
        List<WatchRecord> watched = watchers.stream().map(Watcher::record).toList();
        History history = new History(
                recorder.operations(),
                watched,
                fleet.map(HostFleet::stays).orElse(List.of()),
                fleet.map(HostFleet::renewals).orElse(List.of()));
        return new Result(WitnessCheck.check(history, log), WitnessCheck.coverage(history, log), log, history);
    }

    /** Reads everything once more from every broker, so that a missing acknowledged change is noticed. */
    private void lookOnceMore() {
        for (ServerProcess broker : cluster.brokers()) {
            RecordingClient one = new RecordingClient(
                    "last-look-" + broker.id(), cluster.client(List.of(broker.endpoint())), recorder);
            for (ReadConsistency consistency :
                    List.of(ReadConsistency.READ_CONSISTENCY_LINEARIZABLE, ReadConsistency.READ_CONSISTENCY_STALE)) {
                Farm.must(one.call(
                        SessionServiceGrpc.getListSessionsMethod(),
                        ListSessionsRequest.newBuilder()
                                .setPageSize(1000)
                                .setConsistency(consistency)
                                .build(),
                        LIMIT));
                Farm.must(one.call(
                        HostServiceGrpc.getListHostsMethod(),
                        ListHostsRequest.newBuilder()
                                .setPageSize(1000)
                                .setConsistency(consistency)
                                .build(),
                        LIMIT));
            }
        }
    }

    @Override
    public void close() {
        watchers.forEach(Watcher::close);
        fleet.ifPresent(HostFleet::close);
        keeper.close();
        recorder.close();
    }
}
