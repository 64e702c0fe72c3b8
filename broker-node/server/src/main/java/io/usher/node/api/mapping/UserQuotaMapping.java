package io.usher.node.api.mapping;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.UserQuota;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;
import io.usher.node.api.field.FieldChecks;
import io.usher.proto.v1.Pool;
import java.util.function.Supplier;

/** Maps what one user may use of a host. */
final class UserQuotaMapping {

    private UserQuotaMapping() {}

    static Supplier<UserQuota> quota(FieldChecks checks, Pool pool) {
        Supplier<Integer> memory = checks.check(
                "pool.user_memory_percent", () -> UserQuota.requireMemoryPercent(pool.getUserMemoryPercent()));
        Supplier<Integer> cpu =
                checks.check("pool.user_cpu_percent", () -> UserQuota.requireCpuPercent(pool.getUserCpuPercent()));
        Supplier<Integer> tasks =
                checks.check("pool.user_task_limit", () -> UserQuota.requireTaskLimit(pool.getUserTaskLimit()));
        // An export names the default, and has to apply to a site below feature level 7.
        return () -> new UserQuota(memory.get(), cpu.get(), tasks.get() == UserQuota.DEFAULT_TASKS ? 0 : tasks.get());
    }

    static void fill(UserQuota quota, Pool.Builder pool) {
        pool.setUserMemoryPercent(quota.userMemoryPercent())
                .setUserCpuPercent(quota.userCpuPercent())
                .setUserTaskLimit(quota.tasks());
    }

    /** Returns the values that the agent of a host has to enforce. */
    static io.usher.proto.v1.UserQuota of(Host host, BrokerView view) {
        UserQuota quota = view.pool(host.pool())
                .flatMap(pool -> pool.settings().sessions().userQuota())
                .orElse(UserQuota.DEFAULTS);
        return io.usher.proto.v1.UserQuota.newBuilder()
                .setMemoryPercent(quota.memoryPercent(SeatUse.shown(view, host).seats() > 1))
                .setCpuPercent(quota.userCpuPercent())
                .setTasks(quota.tasks())
                .build();
    }
}
