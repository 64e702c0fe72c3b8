package io.usher.node.process;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Named threads that do not keep the process alive. */
public final class DaemonThreads {
    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        return factory(name, "");
    }

    /** Threads named {@code name-0}, {@code name-1} and so on. */
    public static ThreadFactory numbered(String name) {
        return factory(name, "-%d");
    }

    private static ThreadFactory factory(String name, String suffixFormat) {
        return new ThreadFactoryBuilder()
                .setNameFormat(name.replace("%", "%%") + suffixFormat)
                .setDaemon(true)
                .build();
    }

    public static Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }

    /** A scheduler with one thread. */
    public static ScheduledExecutorService timer(String name) {
        return Executors.newSingleThreadScheduledExecutor(named(name));
    }

    /** Threads that end when they have nothing to do. A task that finds the queue full is rejected. */
    public static ExecutorService onDemand(String name, int threads, int waiting) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(waiting), named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
