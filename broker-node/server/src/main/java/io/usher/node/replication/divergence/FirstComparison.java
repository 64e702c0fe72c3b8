package io.usher.node.replication.divergence;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back the linearizable reads of a restarted broker until it has compared its state with the voters': they may
 * have been rolled back meanwhile. Missing answers prove nothing, so it serves after a few attempts or a timeout.
 * Thread-safe.
 */
public final class FirstComparison {
    /** After an outage the whole site waits, and the digests of a large one can take much longer. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final int MAX_ATTEMPTS = 3;
    private static final Logger LOG = LoggerFactory.getLogger(FirstComparison.class);

    /** The result of one attempt. */
    public enum Verdict {
        CONFIRMED,
        INCONCLUSIVE,
        DIVERGED
    }

    private final LongSupplier applied;
    private final LongFunction<CompletionStage<Verdict>> compare;
    private final Executor nextTick;
    private final LongSupplier nanoTime;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final CompletableFuture<Void> passed = new CompletableFuture<>();

    // Used by one tick at a time.
    private CompletableFuture<Verdict> attempt = CompletableFuture.completedFuture(Verdict.INCONCLUSIVE);
    private int attempts;
    private long revision;
    private long begun;

    /**
     * @param applied the revision of this broker
     * @param compare compares the states at a revision
     * @param nextTick runs a task after about the time that a question to another broker takes
     */
    public FirstComparison(
            LongSupplier applied,
            LongFunction<CompletionStage<Verdict>> compare,
            Executor nextTick,
            LongSupplier nanoTime) {
        this.applied = applied;
        this.compare = compare;
        this.nextTick = nextTick;
        this.nanoTime = nanoTime;
    }

    /**
     * Completes when this broker may serve; never if it has diverged. The first call starts the comparison, and must
     * follow the catch-up: the others have no digest of an earlier revision.
     */
    public CompletionStage<Void> whenPassed() {
        if (hasBegun.compareAndSet(false, true)) {
            begun = nanoTime.getAsLong();
            tickLater();
        }
        return passed;
    }

    private void tickLater() {
        long before = applied.getAsLong();
        nextTick.execute(() -> tick(before));
    }

    private void tick(long before) {
        long now = applied.getAsLong();
        boolean isDone = attempt.isDone();
        if (passed.isDone() || (isDone && attempt.join() != Verdict.INCONCLUSIVE)) {
            return;
        }
        if ((isDone && attempts == MAX_ATTEMPTS) || nanoTime.getAsLong() - begun >= TIMEOUT.toNanos()) {
            LOG.info("no majority has confirmed or refuted the state of this broker; serving, and comparing later");
            passed.complete(null);
            return;
        }
        if (isDone) {
            attempts++;
            compareAt(now + (now - before) * attempts);
        } else if (now == before && now < revision) {
            // The site has become idle short of the revision.
            compareAt(now);
        }
        tickLater();
    }

    private void compareAt(long next) {
        revision = next;
        CompletionStage<Verdict> begun = compare.apply(next);
        attempt = begun.toCompletableFuture();
        begun.thenAccept(verdict -> {
            if (verdict == Verdict.CONFIRMED) {
                passed.complete(null);
            }
        });
    }
}
