package io.usher.node.agent;

import io.usher.node.process.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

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
                DaemonThreads.timer("agent-loop"),
                Executors.newSingleThreadExecutor(DaemonThreads.named("agent-sources")),
                Executors.newSingleThreadExecutor(DaemonThreads.named("agent-urgent")));
    }

    @Override
    public void close() {
        loop.shutdownNow();
        sources.shutdownNow();
        urgent.shutdownNow();
    }
}
