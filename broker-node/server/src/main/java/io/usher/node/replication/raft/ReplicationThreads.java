package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.client.Background;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of replication, beside those of Ratis. */
final class ReplicationThreads implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationThreads.class);

    /** Few batches are in flight; the rest of the queue is for bursts of reads. */
    private static final int REPLY_QUEUE = 65_536;

    private static final int EVENT_QUEUE = 4096;

    private static final long CLOSE_SECONDS = 2;

    /** More questions are never open: the group is small, and a broker that hangs is asked again later. */
    private static final int VOTE_THREADS = 16;

    /** How often commands and reads that wait are retried and checked for their deadlines. */
    private static final Duration TICK = Duration.ofMillis(20);

    /** The only thing that falls due without a request is a snapshot, by its age. */
    private static final Duration IDLE_TICK = Duration.ofSeconds(1);

    private final TickRequests ticks = new TickRequests(TICK, IDLE_TICK);
    private final ExecutorService replies;
    private final ExecutorService leadership;
    private final ExecutorService snapshots;
    private final ExecutorService votes;
    private final ExecutorService shortTasks;
    private final ThreadFactory timerThreads;
    private final Queue<ExecutorService> timers = new ConcurrentLinkedQueue<>();

    /** Named after site and broker: one process may run the brokers of several sites. */
    ReplicationThreads(SiteId site, BrokerId self) {
        String broker = site + "/" + self;
        int replyThreads = Math.min(4, Runtime.getRuntime().availableProcessors());
        replies = new ThreadPoolExecutor(
                replyThreads,
                replyThreads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(REPLY_QUEUE),
                DaemonThreads.numbered(broker + "-reply"),
                // A reply is never dropped: when all threads are busy, the submitting thread delivers it.
                new ThreadPoolExecutor.CallerRunsPolicy());
        leadership = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(EVENT_QUEUE),
                DaemonThreads.numbered(broker + "-leadership"));
        snapshots = new ThreadPoolExecutor(
                0, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(1), DaemonThreads.numbered(broker + "-snapshot"));
        votes = new ThreadPoolExecutor(
                0,
                VOTE_THREADS,
                1,
                TimeUnit.MINUTES,
                new SynchronousQueue<>(),
                DaemonThreads.numbered(broker + "-votes"));
        shortTasks = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(EVENT_QUEUE),
                DaemonThreads.numbered(broker + "-errands"));
        timerThreads = DaemonThreads.numbered(broker + "-replication-timer");
    }

    Executor replies() {
        return replies;
    }

    Executor leadership() {
        return leadership;
    }

    /** For the parts that answer commands and reads. */
    Background forReplies() {
        return new Background(replies, ticks::request);
    }

    Background forSnapshots() {
        return new Background(snapshots, ticks::request);
    }

    /** Runs tasks that wait for another broker's vote; refuses when too many wait. */
    ExecutorService votes() {
        return votes;
    }

    /**
     * Runs a task periodically until the close; the task must not throw. Each task has its own thread, so that a slow
     * disk or connection delays no other; threads with shared tasks would wake each other for every task.
     */
    void repeat(Runnable task, Duration pause) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(timerThreads);
        timers.add(timer);
        var _ = timer.scheduleWithFixedDelay(task, pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** As {@link #repeat}, for a task that returns the pause until its next run. */
    void repeatSelfPaced(Supplier<Duration> task) {
        loop(() -> TimeUnit.NANOSECONDS.sleep(task.get().toNanos()));
    }

    /** Runs the one task that serves {@link Background#requestTick}; otherwise as {@link #repeat}. */
    void repeatOnRequest(Runnable task) {
        loop(() -> {
            ticks.await();
            task.run();
        });
    }

    private interface Round {
        void run() throws InterruptedException;
    }

    private void loop(Round round) {
        ExecutorService timer = Executors.newSingleThreadExecutor(timerThreads);
        timers.add(timer);
        timer.execute(() -> {
            try {
                while (!timer.isShutdown()) {
                    round.run();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Runs a task once, soon; not at all after the close. The task must not throw. */
    void soon(Runnable task) {
        try {
            shortTasks.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("replication has ended", e);
        }
    }

    /** Stops all periodic tasks. */
    void stopTimer() {
        timers.forEach(ExecutorService::shutdownNow);
        shortTasks.shutdownNow();
    }

    @Override
    public void close() {
        stopTimer();
        snapshots.shutdownNow();
        votes.shutdownNow();
        // Listeners still receive the end of a term, and available replies are delivered.
        leadership.shutdown();
        replies.shutdown();
        try {
            if (!leadership.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                leadership.shutdownNow();
            }
        } catch (InterruptedException e) {
            leadership.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
