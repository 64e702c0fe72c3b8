package io.usher.node.signin;

import java.time.Duration;

/** Counts failed attempts, and says when the next one is allowed. Times are nanoseconds. Not thread-safe. */
sealed interface AttemptCounter {

    /** Returns the time until the next attempt is allowed; not positive if it is now. */
    long remaining(long now);

    void add(long now);

    /** Takes back an attempt that did not fail. */
    void refund();

    /** Allows a number of failures in a period, which begins with the first of them. */
    final class Window implements AttemptCounter {
        private final int limit;
        private final long period;
        private int failures;
        private long began;

        Window(int limit, Duration period) {
            this.limit = limit;
            this.period = period.toNanos();
        }

        @Override
        public long remaining(long now) {
            return failures < limit ? 0 : period - (now - began);
        }

        @Override
        public void add(long now) {
            if (failures == 0 || now - began >= period) {
                failures = 0;
                began = now;
            }
            failures++;
        }

        @Override
        public void refund() {
            failures = Math.max(0, failures - 1);
        }
    }

    /**
     * Doubles a delay with each failure beyond the first few, and forgives one failure every three minutes. The delay
     * therefore levels off at a few minutes, however many addresses take part.
     */
    final class Backoff implements AttemptCounter {
        /** No slower than one address may fail, so that a single address never delays the owner of the name. */
        private static final long FORGIVEN_AFTER = AttemptLimits.PERIOD
                .dividedBy(AttemptLimits.OF_NAME_AND_ADDRESS)
                .toNanos();

        /** One address can fit two full windows close together. */
        static final int WITHOUT_DELAY = 2 * AttemptLimits.OF_NAME_AND_ADDRESS;

        private static final int MAX_DOUBLINGS = 9;

        /** The time that it took, at the last attempt, until all failures are forgiven. */
        private long debt;

        private long last;

        @Override
        public long remaining(long now) {
            long beyond = (debt + FORGIVEN_AFTER - 1) / FORGIVEN_AFTER - WITHOUT_DELAY;
            return beyond <= 0
                    ? 0
                    : Duration.ofSeconds(1L << Math.min(beyond - 1, MAX_DOUBLINGS))
                                    .toNanos()
                            - (now - last);
        }

        @Override
        public void add(long now) {
            debt = (debt == 0 ? 0 : Math.max(0, debt - (now - last))) + FORGIVEN_AFTER;
            last = now;
        }

        @Override
        public void refund() {
            debt = Math.max(0, debt - FORGIVEN_AFTER);
        }
    }
}
