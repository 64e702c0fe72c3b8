package io.usher.node.broker;

import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.storage.DiskState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds out whether this broker still follows the site: it applies entries, or a primary confirms that there are none
 * to apply. That covers a hanging disk, a partition and a lost majority alike. Counts ticks rather than time, so that a
 * suspended process does not drop its clients. Ticked by one thread.
 */
final class StallCheck {
    static final Duration TICK = Duration.ofMillis(200);
    /** A site that applies entries needs no confirmation. */
    static final Duration ASK_AFTER = Duration.ofSeconds(2);
    /** Leaves time for an election. */
    static final Duration STALLED_AFTER = Duration.ofSeconds(7);

    private static final Duration READ_TIMEOUT = STALLED_AFTER.minus(ASK_AFTER);
    private static final long ASK_TICKS = ASK_AFTER.dividedBy(TICK);
    private static final long STALLED_TICKS = STALLED_AFTER.dividedBy(TICK);

    private final ReplicatedBroker broker;
    private final LongSupplier appliedIndex;
    private final Supplier<DiskState> disk;
    private final AtomicLong silentTicks = new AtomicLong();
    private final AtomicLong hangingTicks = new AtomicLong();
    private volatile long lastApplied;
    private volatile boolean isAsking;

    StallCheck(ReplicatedBroker broker, LongSupplier appliedIndex, Supplier<DiskState> disk) {
        this.broker = broker;
        this.appliedIndex = appliedIndex;
        this.disk = disk;
    }

    /** A primary without a successor confirms reads although its disk commits nothing, so the disk counts too. */
    boolean isStalled() {
        return (silentTicks.get() >= STALLED_TICKS && appliedIndex.getAsLong() == lastApplied)
                || (hangingTicks.get() >= STALLED_TICKS && disk.get() == DiskState.HANGING);
    }

    void tick() {
        hangingTicks.set(disk.get() == DiskState.HANGING ? hangingTicks.get() + 1 : 0);
        long applied = appliedIndex.getAsLong();
        if (applied != lastApplied) {
            silentTicks.set(0);
            lastApplied = applied;
        } else if (silentTicks.incrementAndGet() >= ASK_TICKS && !isAsking) {
            isAsking = true;
            broker.read(Freshness.LINEARIZABLE, Deadline.after(READ_TIMEOUT), view -> true)
                    .whenComplete((found, failure) -> {
                        if (failure == null) {
                            silentTicks.set(0);
                        }
                        isAsking = false;
                    });
        }
    }

    /** Without a primary, or with a disk that hangs, the status already shows the cause. */
    List<Condition> conditions(boolean knowsPrimary) {
        return isStalled() && knowsPrimary && disk.get() != DiskState.HANGING
                ? List.of(ConditionType.BROKER_STALLED.of(new Problem(
                        "it does not keep up with the primary, so its clients move to other brokers",
                        "check its log, its disk and its connections to the others")))
                : List.of();
    }
}
