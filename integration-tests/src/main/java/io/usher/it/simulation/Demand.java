package io.usher.it.simulation;

import java.util.SplittableRandom;

/** How much processor time a session uses once it has started. About 0.1 cores on average with every distribution. */
enum Demand {
    /** All sessions are the same. */
    EQUAL {
        @Override
        double cores(SplittableRandom chance) {
            return MEAN_CORES;
        }
    },

    /** A bounded Pareto distribution: most sessions are idle, a few use up to two cores. */
    HEAVY_TAILED {
        @Override
        double cores(SplittableRandom chance) {
            double cut = 1 - Math.pow(MIN_CORES / MAX_CORES, SHAPE);
            return MIN_CORES / Math.pow(1 - chance.nextDouble() * cut, 1 / SHAPE);
        }
    };

    private static final double MEAN_CORES = 0.1;
    private static final double MIN_CORES = 0.04;
    private static final double MAX_CORES = 2;
    private static final double SHAPE = 1.5;

    abstract double cores(SplittableRandom chance);
}
