package io.usher.core.model.notification;

import io.usher.core.model.Range;
import io.usher.core.model.pool.PoolId;
import java.time.Duration;
import java.util.Optional;

/**
 * The condition for a notification.
 *
 * @param pool which hosts count; empty for those of the whole site
 * @param above the measure has to be above it: 0 to 99 for seats, which are per cent, otherwise 0 to 2000000
 * @param hold how long it has to stay there, 0 to 7 days
 */
public record NotificationCondition(NotificationMeasure measure, Optional<PoolId> pool, int above, Duration hold) {

    /**
     * Minimum time below the threshold until a notification is resolved, so that an oscillating measure does not cause
     * many.
     */
    private static final Duration MIN_QUIET_TIME = Duration.ofMinutes(1);

    private static final int MAX_PERCENT = 99;
    private static final int MAX_COUNT = 2_000_000;
    private static final Duration MAX_HOLD = Duration.ofDays(7);

    public NotificationCondition {
        boolean isPercentage = measure == NotificationMeasure.SEATS;
        Range.require("threshold of a notification", above, 0, isPercentage ? MAX_PERCENT : MAX_COUNT);
        Range.require("hold time of a notification", hold, Duration.ZERO, MAX_HOLD);
        if (measure.countsGateways() && pool.isPresent()) {
            throw new IllegalArgumentException("gateways belong to no pool; leave the pool out");
        }
    }

    /**
     * How long the measure has to stay at the threshold or below until the notification is resolved: the hold time, at
     * least 1 min.
     */
    public Duration calm() {
        return hold.compareTo(MIN_QUIET_TIME) < 0 ? MIN_QUIET_TIME : hold;
    }
}
