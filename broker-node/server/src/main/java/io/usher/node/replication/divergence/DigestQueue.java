package io.usher.node.replication.divergence;

import com.google.common.util.concurrent.MoreExecutors;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Computes one digest at a time. The digest of a large site takes seconds, and after an outage every broker requests
 * several from every other: in parallel they would use all processors, and all finish too late. Thread-safe.
 */
public final class DigestQueue {
    private final Executor sequential;

    /** Answers all requests while a site is idle. */
    private volatile Optional<Computed> latest = Optional.empty();

    private record Computed(long revision, Fingerprint fingerprint, Duration cost) {}

    public DigestQueue(Executor executor) {
        this.sequential = MoreExecutors.newSequentialExecutor(executor);
    }

    /** Completes with the digest of a revision, or empty if its computation could not start before the deadline. */
    public CompletionStage<Optional<Fingerprint>> submit(
            long revision, Deadline deadline, Supplier<Fingerprint> digest) {
        return CompletableFuture.supplyAsync(
                () -> known(revision)
                        .or(() -> deadline.isOver() ? Optional.empty() : Optional.of(compute(revision, digest))),
                sequential);
    }

    /** The latest result, if it is of this revision. */
    public Optional<Fingerprint> known(long revision) {
        return latest.filter(computed -> computed.revision() == revision).map(Computed::fingerprint);
    }

    private Fingerprint compute(long revision, Supplier<Fingerprint> digest) {
        long began = System.nanoTime();
        Fingerprint result = digest.get();
        latest = Optional.of(new Computed(revision, result, Duration.ofNanos(System.nanoTime() - began)));
        return result;
    }

    /** How long the latest digest took to compute, without its time in the queue. */
    public Duration cost() {
        return latest.map(Computed::cost).orElse(Duration.ZERO);
    }
}
