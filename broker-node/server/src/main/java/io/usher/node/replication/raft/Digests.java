package io.usher.node.replication.raft;

import io.usher.core.state.digest.StateDigest;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.StateDigestAt;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.divergence.DigestQueue;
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

    /** For a revision that another broker expects within a second, and again for its turn in the queue. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** More than are applied while a question waits. Each awaited revision takes memory until it is reached. */
    private static final long MAX_AHEAD = 20_000;

    /** More than a broker that keeps up is behind under load. */
    private static final long MAX_BEHIND = 100;

    private final Replica replica;
    private final Snapshots snapshots;
    private final Supplier<Optional<RaftServer.Division>> division;

    /** Not on the reply threads: the digest of a large site takes seconds. */
    private final DigestQueue queue = new DigestQueue(work -> DaemonThreads.start("digests", work));

    Digests(Replica replica, Snapshots snapshots, Supplier<Optional<RaftServer.Division>> division) {
        this.replica = replica;
        this.snapshots = snapshots;
        this.division = division;
    }

    CompletionStage<StateDigestAt> at(long minRevision, Deadline deadline) {
        return replica.captureAt(minRevision)
                .orTimeout(Math.max(0, deadline.remaining().toMillis()), TimeUnit.MILLISECONDS)
                .thenCompose(capture -> digest(capture, deadline)
                        .thenApply(found -> new StateDigestAt(
                                capture.position().index(), found.digest().orElseThrow(Digests::busy))))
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
    public boolean isCatchingUp() {
        return division.get()
                .filter(open -> open.getRaftLog().getLastCommittedIndex() - applied() > MAX_BEHIND)
                .isPresent();
    }

    @Override
    public Duration cost() {
        return queue.cost();
    }

    @Override
    public CompletionStage<Fingerprint> fingerprint(long revision) {
        Optional<Fingerprint> known = queue.known(revision);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(known.get());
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
                .thenComposeAsync(capture -> capture.position().index() == revision
                        ? digest(capture, Deadline.after(WAIT))
                        : CompletableFuture.completedFuture(fromLog(revision)))
                .exceptionallyCompose(failure -> failure.getCause() instanceof TimeoutException
                        ? CompletableFuture.completedFuture(Fingerprint.UNKNOWN)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Has only the term if other digests took until the deadline. */
    private CompletionStage<Fingerprint> digest(Replica.Capture capture, Deadline deadline) {
        OptionalLong term = OptionalLong.of(capture.position().term());
        Supplier<Fingerprint> whole = () -> new Fingerprint(term, Optional.of(StateDigest.of(capture.image())));
        return queue.submit(capture.position().index(), deadline, whole)
                .thenApply(found -> found.orElse(new Fingerprint(term, Optional.empty())));
    }

    private static ReplicationException busy() {
        return new ReplicationException(Meaning.EXPIRED, "this broker was busy with other digests; try again");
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
