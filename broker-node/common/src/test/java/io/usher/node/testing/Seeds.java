package io.usher.node.testing;

import java.util.Random;

/** The seeds of tests that make random choices. */
public final class Seeds {
    private Seeds() {}

    /**
     * That of -Dusher.seed, or else one that follows from the seed of the whole run, so that the run can be repeated.
     */
    public static long first() {
        return Long.getLong("usher.seed", new Random(Long.getLong("usher.test.seed", System.nanoTime())).nextLong());
    }
}
