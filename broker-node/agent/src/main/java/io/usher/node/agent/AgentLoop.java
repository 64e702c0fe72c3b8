package io.usher.node.agent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an agent's tasks, either on its event loop, where nothing may block, or on worker threads, for slow calls to
 * session sources. Starts nothing once the threads have stopped. Thread-safe.
 */
final class AgentLoop implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLoop.class);

    private final AgentThreads threads;
    private final Consumer<RuntimeException> failed;
    private boolean isEnded;

    /**
     * Creates a loop.
     *
     * @param failed is called on the loop when a task has failed
     */
    AgentLoop(AgentThreads threads, Consumer<RuntimeException> failed) {
        this.threads = threads;
        this.failed = failed;
    }

    /** Runs a task on the loop soon. */
    @Override
    public void execute(Runnable task) {
        later(task, Duration.ZERO);
    }

    /** Runs a task on the loop after a while. */
    void later(Runnable task, Duration wait) {
        try {
            var _ = threads.loop().schedule(() -> guarded(task), wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent has stopped", e);
        }
    }

    /** Runs a task on a worker thread. */
    void atSource(Runnable task) {
        beside(threads.sources(), task);
    }

    /** Runs a task on a worker thread that slow session sources cannot block. */
    void atOnce(Runnable task) {
        beside(threads.urgent(), task);
    }

    private static void beside(Executor thread, Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent has stopped", e);
        }
    }

    /** Drops the tasks that wait for the loop, and all later ones. Called on the loop. */
    void end() {
        isEnded = true;
    }

    private void guarded(Runnable task) {
        if (isEnded) {
            return;
        }
        try {
            task.run();
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }
}
