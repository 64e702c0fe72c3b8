package io.usher.it.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls until another process has reached a state. */
public final class Waiting {

    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A question that starts a process or opens a connection must leave the processors to what is awaited. */
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(400);

    private Waiting() {}

    /**
     * Polls until there is a value.
     *
     * @throws IllegalStateException when there is none in time
     */
    public static <T> T forValue(String what, Duration limit, Supplier<Optional<T>> question) {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            long asked = System.nanoTime();
            Optional<T> answer = question.get();
            if (answer.isPresent()) {
                return answer.get();
            }
            if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("gave up after " + limit + " waiting for: " + what);
            }
            long took = System.nanoTime() - asked;
            LockSupport.parkNanos(Math.max(PAUSE.toNanos(), Math.min(5 * took, LONGEST_PAUSE.toNanos())));
        }
    }

    /**
     * Polls until a condition is true.
     *
     * @throws IllegalStateException when it is not true in time
     */
    public static void until(String what, Duration limit, BooleanSupplier question) {
        forValue(what, limit, () -> question.getAsBoolean() ? Optional.of(Boolean.TRUE) : Optional.empty());
    }
}
