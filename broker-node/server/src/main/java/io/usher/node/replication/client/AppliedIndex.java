package io.usher.node.replication.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The index of the last applied entry, with the futures that wait for later ones. Thread-safe. */
final class AppliedIndex {

    private static final CompletionStage<Void> REACHED = CompletableFuture.completedFuture(null);

    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
    private volatile long index = -1;

    long get() {
        return index;
    }

    /** Advances the index and completes the futures up to it, on the calling thread. */
    void advance(long reached) {
        List<CompletableFuture<Void>> due;
        synchronized (this) {
            index = reached;
            if (waiting.isEmpty() || waiting.firstKey() > reached) {
                return;
            }
            NavigableMap<Long, CompletableFuture<Void>> head = waiting.headMap(reached, true);
            due = new ArrayList<>(head.values());
            head.clear();
        }
        due.forEach(future -> future.complete(null));
    }

    /**
     * All callers that wait for one index share one future, so that the map has no more entries than there are reads.
     */
    CompletionStage<Void> when(long wanted) {
        if (wanted <= index) {
            return REACHED;
        }
        synchronized (this) {
            if (wanted <= index) {
                return REACHED;
            }
            return waiting.computeIfAbsent(wanted, key -> new CompletableFuture<>());
        }
    }
}
