package io.usher.node.replication.client;

import java.util.concurrent.Executor;

/**
 * Schedules deferred work for a part of replication.
 *
 * @param executor runs tasks on another thread
 * @param requestTick has the part's {@code tick} called once more, a few milliseconds from now; without a request that
 *     may take a second
 */
public record Background(Executor executor, Runnable requestTick) {}
