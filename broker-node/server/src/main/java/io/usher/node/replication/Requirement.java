package io.usher.node.replication;

import java.time.Duration;

/** Checks bounds; its messages name the expected and the actual value. */
final class Requirement {

    private Requirement() {}

    static void range(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max + ", found " + value);
        }
    }

    static void range(String what, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(
                    what + " must be " + min.toMillis() + " ms to " + max.toMillis() + " ms, found " + value);
        }
    }
}
