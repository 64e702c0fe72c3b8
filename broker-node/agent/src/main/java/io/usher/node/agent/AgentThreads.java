package io.usher.node.agent;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;

/**
 * The threads of an agent, or of many simulated ones.
 *
 * @param loop runs everything that never blocks
 * @param sources observe and change sessions, which may take time
 * @param urgent ends sessions that must be over by a certain time, even while the sources are busy
 */
public record AgentThreads(ScheduledExecutorService loop, ExecutorService sources, ExecutorService urgent)
        implements AutoCloseable {

    /** Starts the threads. */
    public static AgentThreads start() {
        return new AgentThreads(
                Executors.newSingleThreadScheduledExecutor(named("agent-loop")),
                Executors.newSingleThreadExecutor(named("agent-sources")),
                Executors.newSingleThreadExecutor(named("agent-urgent")));
    }

    private static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public void close() {
        loop.shutdownNow();
        sources.shutdownNow();
        urgent.shutdownNow();
    }
}
