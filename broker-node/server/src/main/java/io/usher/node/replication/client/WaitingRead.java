package io.usher.node.replication.client;

import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/** A read that waits for a confirmation of the primary's leadership. */
final class WaitingRead {

    private final Executor thread;
    private final Deadline deadline;
    private final boolean onlyHere;
    private final LongConsumer action;
    private final CompletableFuture<?> answer;

    /**
     * @param thread runs the action
     * @param onlyHere whether it must fail when this broker does not lead
     * @param action completes the answer; receives the confirmed index
     */
    WaitingRead(
            Executor thread, Deadline deadline, boolean onlyHere, LongConsumer action, CompletableFuture<?> answer) {
        this.thread = thread;
        this.deadline = deadline;
        this.onlyHere = onlyHere;
        this.action = action;
        this.answer = answer;
    }

    Executor thread() {
        return thread;
    }

    boolean onlyHere() {
        return onlyHere;
    }

    boolean isOverdue() {
        return deadline.isOver();
    }

    /** Whether it has expired and its caller has no answer yet. */
    boolean isUnansweredInTime() {
        return isOverdue() && !answer.isDone();
    }

    void run(long index) {
        if (answer.isDone()) {
            return;
        }
        try {
            action.accept(index);
        } catch (RuntimeException e) {
            // The caller's query failed: a mistake of its own, reported to it alone.
            answer.completeExceptionally(e);
        }
    }

    void fail(Meaning meaning, String message) {
        answer.completeExceptionally(new ReplicationException(meaning, message));
    }
}
