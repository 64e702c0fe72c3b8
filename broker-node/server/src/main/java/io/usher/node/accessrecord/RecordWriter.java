package io.usher.node.accessrecord;

import io.usher.node.process.DaemonThreads;
import io.usher.node.process.FailureWords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the backlog to the disk on a thread of its own, which sleeps while nothing happens. Touches the disk only once
 * it is asked to. Thread-safe.
 */
final class RecordWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordWriter.class);

    /** Collects the events of a logon storm into few writes. */
    private static final Duration DELAY = Duration.ofMillis(200);

    private static final Duration RETRY = Duration.ofSeconds(2);

    /** Limits what a broker loses if it never replays its log, as when its site is recovered. */
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(1);

    /** How long a snapshot or the end of the broker waits for a disk that hangs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Path root;
    private final LongSupplier room;
    private final Backlog backlog;
    private final Retention retention;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final AtomicBoolean isCheckpointDue = new AtomicBoolean();
    private Optional<RecordDirectory> directory = Optional.empty();
    private long revisionAtStart;
    private volatile Contents contents = Contents.EMPTY;
    private volatile Optional<String> failure = Optional.empty();

    @FunctionalInterface
    private interface Step {
        void run(RecordDirectory directory) throws IOException;
    }

    RecordWriter(Path root, LongSupplier room, Backlog backlog, Retention retention) {
        this.root = root;
        this.room = room;
        this.backlog = backlog;
        this.retention = retention;
        // The queue holds two timers and a task for each thread that waits. After the close nothing is written.
        this.thread = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.named("access-record"), new ThreadPoolExecutor.DiscardPolicy());
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Writes the backlog soon. */
    void wake() {
        schedule(isDue, DELAY, opened -> {});
        schedule(isCheckpointDue, CHECKPOINT_INTERVAL, RecordDirectory::save);
    }

    /** Writes the backlog, and returns whether all of it can be read now. */
    boolean flush() {
        return await(opened -> {});
    }

    /** Writes the backlog and forces it to the disk. */
    boolean checkpoint() {
        return await(RecordDirectory::save);
    }

    /** Fills a part of a gap, and returns whether it was written. */
    boolean fill(Excerpt excerpt) {
        return await(opened -> opened.fill(excerpt));
    }

    /** What was written so far. */
    Contents contents() {
        return contents;
    }

    /** Why the last attempt to write failed. */
    Optional<String> failure() {
        return failure;
    }

    private void schedule(AtomicBoolean due, Duration delay, Step step) {
        if (!due.get() && due.compareAndSet(false, true)) {
            Runnable task = () -> {
                due.set(false);
                run(step);
            };
            var _ = thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private boolean await(Step step) {
        Future<Boolean> task = thread.submit(() -> run(step));
        try {
            return !thread.isShutdown() && task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            task.cancel(false);
            failed("the disk has not answered for " + TIMEOUT.toSeconds() + " s", e);
            return false;
        }
    }

    private boolean run(Step step) {
        try {
            RecordDirectory opened = directory.isPresent() ? directory.get() : open();
            opened.keepFrom(retention.nextFirstDay(opened.contents(), revisionAtStart));
            backlog.writeTo(opened);
            step.run(opened);
            if (failure.isPresent()) {
                LOG.info("the access record is written again");
                failure = Optional.empty();
            }
            return true;
        } catch (IOException | RuntimeException e) {
            failed(FailureWords.of(e), e);
            schedule(isDue, RETRY, RecordDirectory::save);
            return false;
        } finally {
            directory.ifPresent(opened -> contents = opened.contents());
        }
    }

    private RecordDirectory open() throws IOException {
        RecordDirectory opened = RecordDirectory.open(root, room);
        directory = Optional.of(opened);
        revisionAtStart = opened.contents().revision();
        return opened;
    }

    private void failed(String why, Exception cause) {
        if (failure.isEmpty()) {
            LOG.error("cannot write the access record: {}", why, cause);
        }
        failure = Optional.of(why);
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
