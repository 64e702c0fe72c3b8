package io.usher.it.bench;

import java.time.Duration;

/**
 * The extent of the measurements.
 *
 * @param rounds how often everything is measured in turn
 * @param warmUp load on each site before the first round
 * @param measured length of each measurement
 */
record BenchPlan(int rounds, Duration warmUp, Duration measured) {

    /** The plan for published figures: ten minutes in all. */
    static final BenchPlan FULL = new BenchPlan(5, Duration.ofMinutes(5), Duration.ofSeconds(2));
    /** A check that everything works. */
    static final BenchPlan QUICK = new BenchPlan(1, Duration.ofSeconds(10), Duration.ofSeconds(1));

    /** Concurrent calls for reads, and for finding the peak. */
    static final int DEFAULT_IN_FLIGHT = 256;

    /** Load before each measurement, in which connections open and queues fill. */
    static final Duration LEAD_IN = Duration.ofMillis(400);

    Meter meter() {
        return new Meter(LEAD_IN, measured);
    }
}
