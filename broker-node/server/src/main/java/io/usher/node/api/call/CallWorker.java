package io.usher.node.api.call;

import io.grpc.Context;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.ReplicationException;
import io.usher.proto.v1.ErrorReason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/** A thread for calls that compute for a long time. It serves one at a time, and none whose caller has left. */
public final class CallWorker implements AutoCloseable {

    private final String name;
    private final int maxWaiting;
    private final ExecutorService thread;

    /** Creates the worker; {@code name} is a noun for one piece of work, such as "forecast". */
    public CallWorker(String name, int maxWaiting) {
        this.name = name;
        this.maxWaiting = maxWaiting;
        thread = DaemonThreads.onDemand(name, 1, maxWaiting);
    }

    /**
     * Queues work for a call.
     *
     * @param work gets a checkpoint to run often, which throws once the call is cancelled or the worker closed
     */
    public <T> CompletionStage<T> submit(Context call, Function<Runnable, T> work) {
        Runnable checkpoint = () -> {
            if (call.isCancelled() || thread.isShutdown()) {
                throw new ReplicationException(ReplicationException.Meaning.EXPIRED, "the " + name + " was cancelled");
            }
        };
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        checkpoint.run();
                        return work.apply(checkpoint);
                    },
                    thread);
        } catch (RejectedExecutionException e) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", maxWaiting + " " + name + "s wait"));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
