package io.usher.node.accessrecord;

import io.usher.node.process.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the events that this broker lacks from the others: it has not applied the entries before a snapshot that it
 * received, and may have been unable to write. Thread-safe.
 */
public final class GapFiller implements AutoCloseable {
    public static final Duration TICK = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(GapFiller.class);

    /** After as many attempts at which a broker did not answer, reports name the gaps instead of waiting for it. */
    private static final int MAX_ATTEMPTS = 20;

    /** Ticks between attempts at gaps that nobody could fill: a broker that has the events may return. */
    private static final int TICKS_BETWEEN_RETRIES = 60;

    private final RecordWriter writer;
    private final Supplier<List<ExcerptSource>> others;
    private final ExecutorService thread = DaemonThreads.onDemand("access-record-copy", 1, 1);
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile List<Gap> unfillable = List.of();
    private int ticks;
    private int failedAttempts;

    public GapFiller(AccessRecord record, Supplier<List<ExcerptSource>> others) {
        this.writer = record.writer();
        this.others = others;
    }

    /** Whether the other brokers were asked for the events in vain. */
    public boolean isUnfillable(Gap gap) {
        return unfillable.contains(gap);
    }

    /** Begins an attempt in the background if one is due. Only for the timer. */
    public void tick() {
        List<Gap> gaps = writer.contents().gaps();
        boolean isDue = !unfillable.containsAll(gaps) || (!gaps.isEmpty() && ++ticks % TICKS_BETWEEN_RETRIES == 0);
        if (isDue && !thread.isShutdown() && isBusy.compareAndSet(false, true)) {
            thread.execute(() -> {
                try {
                    attempt();
                } finally {
                    isBusy.set(false);
                }
            });
        }
    }

    /** Asks each broker for each gap. */
    void attempt() {
        Contents before = writer.contents();
        boolean allAnswered = true;
        for (ExcerptSource other : others.get()) {
            try {
                for (Gap gap : writer.contents().gaps()) {
                    copy(other, gap);
                }
            } catch (IOException e) {
                LOG.debug("cannot fill the gaps of the access record: {}", e.getMessage());
                allAnswered = false;
            }
        }
        if (!writer.contents().gaps().equals(before.gaps())) {
            writer.checkpoint();
        }
        if (allAnswered || ++failedAttempts >= MAX_ATTEMPTS) {
            failedAttempts = 0;
            giveUp(writer.contents().gaps().stream()
                    .filter(gap -> gap.last() <= before.revision())
                    .toList());
        }
    }

    private void copy(ExcerptSource other, Gap gap) throws IOException {
        for (long next = gap.first(); next <= gap.last(); ) {
            Optional<Excerpt> excerpt = other.read(next, gap.last());
            if (excerpt.isEmpty()) {
                return;
            }
            if (!writer.fill(excerpt.get())) {
                throw new IOException("the events were not written");
            }
            next = excerpt.get().last() + 1;
        }
    }

    private void giveUp(List<Gap> left) {
        left.stream()
                .filter(gap -> !unfillable.contains(gap))
                .forEach(gap -> LOG.info(
                        "the access record lacks revisions {} to {}, and no other broker has supplied them",
                        gap.first(),
                        gap.last()));
        unfillable = left;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
