package io.usher.core.model.pool;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;

/**
 * Advice on the number of open hosts in a pool.
 *
 * @param position of the command with which it was given; names it
 * @param time of that command
 * @param openHosts number at that time
 * @param wantedHosts recommended number
 * @param workloadPercent sessions as a percentage of the open hosts' seats, rounded up; 100 where there is no seat
 */
public record ScalingAdvice(
        LogPosition position,
        LogTime time,
        PoolId pool,
        ScalingDirection direction,
        int openHosts,
        int wantedHosts,
        int workloadPercent) {}
