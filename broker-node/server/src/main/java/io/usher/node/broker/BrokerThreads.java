package io.usher.node.broker;

import io.usher.core.model.broker.SiteId;
import io.usher.node.process.AlignedTimer;
import io.usher.node.process.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of a broker beside those of Ratis and gRPC. Their queues are bounded; when a queue is full, the
 * submitting thread runs the task itself, except for {@code signing}.
 *
 * @param timer runs periodic tasks; nothing on it blocks
 * @param wakeups wakes the readers of the feed, in order
 * @param signing agrees on keys with hosts, and signs tickets for agents that cannot check a seal: both are costly.
 *     Rejects tasks when its queue is full, since they come from event loops and from threads that deliver replies
 * @param disk examines the disk for status calls, and may block on it
 * @param probes checks whether another broker is alive, and may block on the network
 * @param notices sends notifications to administrators, and may block on the relay
 */
record BrokerThreads(
        ScheduledExecutorService timer,
        ExecutorService wakeups,
        ExecutorService signing,
        ExecutorService disk,
        ExecutorService probes,
        ExecutorService notices)
        implements AutoCloseable {

    /** One wake-up for all readers of the feed, and one task for each watch. */
    private static final int WAKEUPS_WAITING = 8_192;
    /** As many as there may be concurrent calls. */
    private static final int SIGNATURES_WAITING = 16_384;
    /** Status calls are few. */
    private static final int LOOKS_WAITING = 64;

    private static final Logger LOG = LoggerFactory.getLogger(BrokerThreads.class);

    /** @param site is in their names, since one process may run the brokers of several */
    static BrokerThreads start(SiteId site) {
        String prefix = site + "/";
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(2, DaemonThreads.numbered(prefix + "duties"));
        timer.setRemoveOnCancelPolicy(true);
        ThreadPoolExecutor signing =
                pool(Runtime.getRuntime().availableProcessors(), SIGNATURES_WAITING, prefix + "tickets");
        signing.setRejectedExecutionHandler(new ThreadPoolExecutor.AbortPolicy());
        return new BrokerThreads(
                timer,
                pool(1, WAKEUPS_WAITING, prefix + "feed"),
                signing,
                pool(1, LOOKS_WAITING, prefix + "disk"),
                pool(1, LOOKS_WAITING, prefix + "probe"),
                pool(1, LOOKS_WAITING, prefix + "notices"));
    }

    /** Runs a task periodically until the close. */
    void repeat(Duration interval, Runnable work) {
        Runnable guarded = () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                // An exception would cancel the periodic task, and the next run starts afresh anyway.
                LOG.error("a periodic task failed and will run again", e);
            }
        };
        var _ = AlignedTimer.repeat(timer, interval, guarded);
    }

    private static ThreadPoolExecutor pool(int threads, int waiting, String name) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(waiting),
                DaemonThreads.numbered(name),
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    @Override
    public void close() {
        timer.shutdownNow();
        wakeups.shutdown();
        signing.shutdown();
        disk.shutdownNow();
        probes.shutdownNow();
        notices.shutdownNow();
    }
}
