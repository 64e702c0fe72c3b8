package io.usher.node.api.call;

import com.google.common.collect.EvictingQueue;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.proto.v1.ErrorReason;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Refuses assignments before they fill the heap of this broker. A broker needs less to load its state than to run with
 * it, so what it has stored by then still fits. The replicated limits are the same on every broker, and do not depend
 * on this. Thread-safe.
 */
public final class HeapGuard {
    static final int WARN_PERCENT = 60;
    /** The collector needs the rest to work in. */
    static final int REFUSE_PERCENT = 70;
    /** The first collections of a series leave garbage behind, so the lowest of these samples counts. */
    static final int SAMPLES = 5;
    /** For each sample. Stored answers expire only when new ones are added, so some assignments have to pass. */
    static final int STILL_ADMITTED = 2;

    private final Queue<Integer> samples = EvictingQueue.create(SAMPLES);
    private final AtomicInteger allowance = new AtomicInteger();
    private volatile int percent;

    /** Takes the share of the heap that live objects use. To be called once a second. */
    public synchronized void sample(int livePercent) {
        samples.add(livePercent);
        percent = samples.size() == SAMPLES ? Collections.min(samples) : 0;
        allowance.set(STILL_ADMITTED);
    }

    /** Counts an assignment, or refuses it with an {@link ApiException}. */
    public void admit() {
        int used = percent;
        if (used >= REFUSE_PERCENT && allowance.getAndDecrement() <= 0) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED,
                    new Detail("detail", "its heap is " + used + " % full, so it needs more memory or fewer requests"));
        }
    }

    public List<Condition> conditions() {
        int used = percent;
        String full = "its heap is " + used + " % full";
        String remedy =
                "give it more memory (see Sizing in the manual), or stop the program that floods it with requests";
        if (used >= REFUSE_PERCENT) {
            return List.of(ConditionType.HEAP_FULL.of(new Problem(full + ", so it refuses most assignments", remedy)));
        }
        return used >= WARN_PERCENT
                ? List.of(ConditionType.HEAP_LOW.of(
                        new Problem(full + ", and at " + REFUSE_PERCENT + " % it refuses assignments", remedy)))
                : List.of();
    }
}
