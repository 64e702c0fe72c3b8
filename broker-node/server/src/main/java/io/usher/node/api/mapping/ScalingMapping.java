package io.usher.node.api.mapping;

import io.usher.core.model.pool.AutoscalePolicy;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.ScalingDirection;
import io.usher.node.api.field.FieldChecks;
import java.time.Duration;
import java.util.function.Supplier;

/** Maps scaling advice. */
public final class ScalingMapping {

    private static final EnumMapping<ScalingDirection, io.usher.proto.v1.ScalingAdvice.Direction> DIRECTIONS =
            EnumMapping.of(ScalingDirection.class, io.usher.proto.v1.ScalingAdvice.Direction.class, "DIRECTION_");

    private ScalingMapping() {}

    /**
     * Reads the settings that administrators set on a pool; the fields depend on each other, so they are checked
     * together.
     */
    static Supplier<AutoscalePolicy> policy(FieldChecks checks, io.usher.proto.v1.Pool pool) {
        AutoscalePolicy none = AutoscalePolicy.NONE;
        int up = pool.getScaleUpPercent() == 0 ? none.scaleUpPercent() : pool.getScaleUpPercent();
        int down = pool.hasScaleDownPercent() ? pool.getScaleDownPercent() : none.scaleDownPercent();
        int max = pool.getAutoscaleMaxHosts();
        checks.check("pool.autoscale_max_hosts", () -> new AutoscalePolicy(0, max, 1, 0, Duration.ZERO));
        checks.check("pool.scale_up_percent", () -> new AutoscalePolicy(0, 0, up, 0, Duration.ZERO));
        Supplier<Duration> hold = checks.check(
                "pool.scale_hold_time",
                () -> new AutoscalePolicy(
                                0,
                                0,
                                1,
                                0,
                                pool.hasScaleHoldTime() ? Times.duration(pool.getScaleHoldTime()) : none.holdTime())
                        .holdTime());
        if (!checks.passed()) {
            return () -> none;
        }
        // The range of each of these depends on a field above.
        checks.check("pool.scale_down_percent", () -> new AutoscalePolicy(0, 0, up, down, Duration.ZERO));
        checks.check(
                "pool.autoscale_min_hosts",
                () -> new AutoscalePolicy(pool.getAutoscaleMinHosts(), max, 1, 0, Duration.ZERO));
        return checks.passed()
                ? () -> new AutoscalePolicy(pool.getAutoscaleMinHosts(), max, up, down, hold.get())
                : () -> none;
    }

    static void fill(AutoscalePolicy policy, io.usher.proto.v1.Pool.Builder builder) {
        builder.setAutoscaleMinHosts(policy.minHosts())
                .setAutoscaleMaxHosts(policy.maxHosts())
                .setScaleUpPercent(policy.scaleUpPercent())
                .setScaleDownPercent(policy.scaleDownPercent())
                .setScaleHoldTime(Times.of(policy.holdTime()));
    }

    public static io.usher.proto.v1.ScalingAdvice toProto(ScalingAdvice advice) {
        return io.usher.proto.v1.ScalingAdvice.newBuilder()
                .setName(Names.ofAdvice(advice.position(), advice.pool()))
                .setPool(Names.of(advice.pool()))
                .setDirection(DIRECTIONS.toProto(advice.direction()))
                .setOpenHostCount(advice.openHosts())
                .setWantedHostCount(advice.wantedHosts())
                .setWorkloadPercent(advice.workloadPercent())
                .setAdviceTime(Times.of(advice.time()))
                .build();
    }
}
