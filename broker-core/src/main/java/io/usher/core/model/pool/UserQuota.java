package io.usher.core.model.pool;

import io.usher.core.model.Range;

/**
 * What one user may use of a host. Agents enforce it, and no decision depends on it.
 *
 * @param userMemoryPercent share of the memory, 10 to 100, which is no limit; 0 for the default
 * @param userCpuPercent share of all processors, up to 100; 0 for no limit
 * @param userTaskLimit processes and threads, 500 to 1000000; 0 for the default
 */
public record UserQuota(int userMemoryPercent, int userCpuPercent, int userTaskLimit) {

    public static final UserQuota DEFAULTS = new UserQuota(0, 0, 0);

    public static final int DEFAULT_TASKS = 8_192;
    private static final int DEFAULT_MEMORY_PERCENT_ALONE = 90;
    private static final int DEFAULT_MEMORY_PERCENT_SHARED = 75;

    public UserQuota {
        requireMemoryPercent(userMemoryPercent);
        requireCpuPercent(userCpuPercent);
        requireTaskLimit(userTaskLimit);
    }

    /** Returns a valid share of the memory, and throws for any other. */
    public static int requireMemoryPercent(int percent) {
        if (percent != 0) {
            Range.require("a user's percentage of memory", percent, 10, 100);
        }
        return percent;
    }

    /** Returns a valid share of the processors, and throws for any other. */
    public static int requireCpuPercent(int percent) {
        Range.require("a user's percentage of CPU", percent, 0, 100);
        return percent;
    }

    /** Returns a valid number of tasks, and throws for any other. With fewer, no desktop would start. */
    public static int requireTaskLimit(int tasks) {
        if (tasks != 0) {
            Range.require("a user's task limit", tasks, 500, 1_000_000);
        }
        return tasks;
    }

    /** The share of the memory that applies to a host with several seats, or with one. */
    public int memoryPercent(boolean isShared) {
        if (userMemoryPercent != 0) {
            return userMemoryPercent;
        }
        return isShared ? DEFAULT_MEMORY_PERCENT_SHARED : DEFAULT_MEMORY_PERCENT_ALONE;
    }

    /** The number of tasks that applies. */
    public int tasks() {
        return userTaskLimit == 0 ? DEFAULT_TASKS : userTaskLimit;
    }
}
