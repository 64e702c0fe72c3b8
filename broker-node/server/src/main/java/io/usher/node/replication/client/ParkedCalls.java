package io.usher.node.replication.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Commands that wait for a primary to take them. A change of the primary wakes all of them. Between changes each tick
 * tries only one, and the others follow when a command succeeds: sending all to a dead primary repeatedly would take
 * CPU time from the election. Thread-safe.
 */
final class ParkedCalls {

    private final Consumer<PendingCall> dispatch;
    private final Queue<PendingCall> calls = new ConcurrentLinkedQueue<>();
    private final AtomicLong changes = new AtomicLong();
    private final AtomicBoolean awaitsSuccess = new AtomicBoolean();

    /** @param dispatch makes the next attempt of a call */
    ParkedCalls(Consumer<PendingCall> dispatch) {
        this.dispatch = dispatch;
    }

    /** Counts the changes of the primary; read before an attempt chooses its broker. */
    long changes() {
        return changes.get();
    }

    /** Parks a call, or tries it again at once when the primary has changed since its attempt began. */
    void park(PendingCall call, long changesBefore) {
        if (changes.get() != changesBefore) {
            retry(call);
            return;
        }
        calls.add(call);
        if (changes.get() != changesBefore) {
            // The change in between may have missed this call.
            retryAll();
        }
    }

    void primaryChanged() {
        changes.incrementAndGet();
        retryAll();
    }

    /** Tries the call that has waited longest, and forgets those that have ended. */
    void tick() {
        calls.removeIf(PendingCall::isAnswered);
        PendingCall first = calls.poll();
        if (first != null) {
            awaitsSuccess.set(true);
            retry(first);
        }
    }

    /** A command was committed, so a primary takes commands. Wakes the others, once for each tick. */
    void succeeded() {
        if (awaitsSuccess.get() && awaitsSuccess.getAndSet(false)) {
            retryAll();
        }
    }

    private void retryAll() {
        // Taken out first: a command that fails again at once waits for the next round.
        List<PendingCall> taken = new ArrayList<>();
        for (PendingCall call = calls.poll(); call != null; call = calls.poll()) {
            taken.add(call);
        }
        taken.forEach(this::retry);
    }

    private void retry(PendingCall call) {
        if (!call.isAnswered()) {
            dispatch.accept(call);
        }
    }
}
