package io.usher.node.broker;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;

/** Estimates how much of the heap live objects use, without causing a collection. */
final class HeapUsage {
    static final Duration TICK = Duration.ofSeconds(1);

    /** Only pools for long-lived objects support a usage threshold. */
    private final List<MemoryPoolMXBean> oldGeneration = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();

    int livePercent() {
        long live = oldGeneration.stream().mapToLong(HeapUsage::live).sum();
        return (int) (100 * live / Runtime.getRuntime().maxMemory());
    }

    /** The present usage includes garbage, and that after the last collection may be out of date. */
    private static long live(MemoryPoolMXBean pool) {
        MemoryUsage collected = pool.getCollectionUsage();
        return collected == null
                ? 0
                : Math.min(collected.getUsed(), pool.getUsage().getUsed());
    }
}
