package io.usher.node.replication.raft;

import io.usher.core.state.digest.StateDigest;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.StateDigestAt;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.divergence.OwnFingerprints;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;

/** Computes the digest of a replica's state. Thread-safe. */
final class Digests implements OwnFingerprints {

    /** For a revision that another broker expects within a second. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** More than are applied while a question waits. Each awaited revision takes memory until it is reached. */
    private static final long MAX_AHEAD = 20_000;

    private final Replica replica;
    private final Snapshots snapshots;
    private final Supplier<Optional<RaftServer.Division>> division;

    /** Serves all questions while a site is idle. */
    private volatile Computed latest = new Computed(-1, Fingerprint.UNKNOWN, Duration.ZERO);

    private record Computed(long revision, Fingerprint fingerprint, Duration cost) {}

    Digests(Replica replica, Snapshots snapshots, Supplier<Optional<RaftServer.Division>> division) {
        this.replica = replica;
        this.snapshots = snapshots;
        this.division = division;
    }

    CompletionStage<StateDigestAt> at(long minRevision, Deadline deadline) {
        return replica.captureAt(minRevision)
                .orTimeout(Math.max(0, deadline.remaining().toMillis()), TimeUnit.MILLISECONDS)
                // Not on the reply threads: the digest of a large site takes seconds.
                .thenApplyAsync(
                        capture -> new StateDigestAt(capture.position().index(), StateDigest.of(capture.image())))
                .exceptionally(failure -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    throw cause instanceof TimeoutException
                            ? new ReplicationException(
                                    Meaning.EXPIRED, "revision " + minRevision + " was not applied here in time")
                            : new CompletionException(cause);
                });
    }

    @Override
    public long applied() {
        return replica.appliedIndex();
    }

    @Override
    public Duration cost() {
        return latest.cost();
    }

    @Override
    public CompletionStage<Fingerprint> fingerprint(long revision) {
        Computed known = latest;
        if (known.revision() == revision) {
            return CompletableFuture.completedFuture(known.fingerprint());
        }
        // Not on the thread of a connection: a copy of the state and the log both take locks.
        return CompletableFuture.completedFuture(revision).thenComposeAsync(this::compute);
    }

    private CompletionStage<Fingerprint> compute(long revision) {
        long ahead = revision - applied();
        if (ahead < 0 || ahead > MAX_AHEAD) {
            return CompletableFuture.completedFuture(fromLog(revision));
        }
        return replica.captureAt(revision)
                .orTimeout(WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApplyAsync(capture -> capture.position().index() == revision ? of(capture) : fromLog(revision))
                .exceptionallyCompose(failure -> failure.getCause() instanceof TimeoutException
                        ? CompletableFuture.completedFuture(Fingerprint.UNKNOWN)
                        : CompletableFuture.failedFuture(failure));
    }

    private Fingerprint of(Replica.Capture capture) {
        long began = System.nanoTime();
        Fingerprint fingerprint = new Fingerprint(
                OptionalLong.of(capture.position().term()), Optional.of(StateDigest.of(capture.image())));
        latest = new Computed(capture.position().index(), fingerprint, Duration.ofNanos(System.nanoTime() - began));
        return fingerprint;
    }

    /** Below a snapshot from the primary, the log may still hold entries that were never committed. */
    private Fingerprint fromLog(long revision) {
        if (revision > applied() || revision <= snapshots.publishedIndex().orElse(-1)) {
            return Fingerprint.UNKNOWN;
        }
        return division.get()
                .map(open -> open.getRaftLog().getTermIndex(revision))
                .map(entry -> new Fingerprint(OptionalLong.of(entry.getTerm()), Optional.empty()))
                .orElse(Fingerprint.UNKNOWN);
    }
}
