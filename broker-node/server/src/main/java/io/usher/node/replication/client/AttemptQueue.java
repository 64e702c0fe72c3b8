package io.usher.node.replication.client;

import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.BatchSettings;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.LogEntryCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A queue of attempts, bounded by count and bytes. Assignments and other commands take turns, each in the order of
 * their arrival: in a logon storm a ticket redemption, a load report or a drain would otherwise wait for thousands of
 * assignments. Thread-safe.
 */
final class AttemptQueue {

    private final BatchSettings settings;
    private final Executor replies;
    private final Deque<Attempt> assignments = new ArrayDeque<>();
    private final Deque<Attempt> others = new ArrayDeque<>();
    private boolean wasAssignmentLast;
    private long bytes;

    /** @param replies runs the listeners of expired attempts, so that no caller's code runs under a lock */
    AttemptQueue(BatchSettings settings, Executor replies) {
        this.settings = settings;
        this.replies = replies;
    }

    /** Appends an attempt; false when the queue is full. */
    synchronized boolean offer(Attempt attempt) {
        int size = size(attempt);
        if (size() >= settings.queueCommands() || bytes + size > settings.queueBytes()) {
            return false;
        }
        (CommandCodec.isAssignment(attempt.envelope()) ? assignments : others).add(attempt);
        bytes += size;
        return true;
    }

    /**
     * Takes the next batch. Expired attempts fail on the way: they never enter the log.
     *
     * @return empty when the queue is empty
     */
    List<Attempt> takeBatch() {
        List<Attempt> expired = new ArrayList<>();
        List<Attempt> batch = takeBatch(expired);
        if (!expired.isEmpty()) {
            replies.execute(() -> expired.forEach(attempt -> attempt.fail(AttemptFailure.EXPIRED)));
        }
        return batch;
    }

    private synchronized List<Attempt> takeBatch(List<Attempt> expired) {
        List<Attempt> batch = new ArrayList<>(Math.min(size(), settings.maxCommands()));
        int batchBytes = 0;
        while (!isEmpty() && batch.size() < settings.maxCommands()) {
            boolean isAssignment = others.isEmpty() || (!wasAssignmentLast && !assignments.isEmpty());
            Deque<Attempt> waiting = isAssignment ? assignments : others;
            Attempt next = waiting.element();
            int size = size(next);
            // A command that exceeds the size of a batch forms a batch of its own; the router has checked its size.
            if (!batch.isEmpty() && batchBytes + size > settings.maxBytes()) {
                break;
            }
            waiting.remove();
            wasAssignmentLast = isAssignment;
            bytes -= size;
            if (next.deadline().isOver()) {
                expired.add(next);
            } else if (next.take()) {
                batch.add(next);
                batchBytes += size;
            }
        }
        return batch;
    }

    /** Takes everything out. */
    synchronized List<Attempt> drain() {
        List<Attempt> all = new ArrayList<>(others);
        all.addAll(assignments);
        others.clear();
        assignments.clear();
        bytes = 0;
        return all;
    }

    synchronized boolean isEmpty() {
        return size() == 0;
    }

    synchronized int size() {
        return assignments.size() + others.size();
    }

    private static int size(Attempt attempt) {
        return LogEntryCodec.sizeInEntry(attempt.envelope());
    }
}
