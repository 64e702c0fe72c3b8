package io.usher.node.agent.logon;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.usher.node.process.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs the requests of portals on a few threads, and lets no single user fill the queue. Thread-safe. */
final class LogonQueue {
    static final int MAX_PER_USER = 8;

    private static final int THREADS = 4;

    /** A request that has been queued this long is dropped: the broker is about to stop waiting for it. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

    private final Multiset<String> users = ConcurrentHashMultiset.create();
    private final ThreadPoolExecutor threads;

    LogonQueue(String name, int maxWaiting) {
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(maxWaiting),
                DaemonThreads.named(name));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the result of the work; empty if there was no room or time for it. */
    <T> CompletionStage<Optional<T>> submit(String user, Supplier<T> work) {
        CompletionStage<Optional<T>> result =
                users.add(user, 1) < MAX_PER_USER ? enqueue(work) : CompletableFuture.completedFuture(Optional.empty());
        return result.whenComplete((done, failure) -> users.remove(user));
    }

    private <T> CompletionStage<Optional<T>> enqueue(Supplier<T> work) {
        long queued = System.nanoTime();
        try {
            return CompletableFuture.supplyAsync(
                    () -> System.nanoTime() - queued > LONGEST_WAIT.toNanos()
                            ? Optional.empty()
                            : Optional.of(work.get()),
                    threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }
}
