package io.usher.core.model.pool;

import io.usher.core.model.Range;
import io.usher.core.model.Spans;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * When unattended sessions are logged off. Inherited like all settings of hosts; empty where nothing is set.
 *
 * @param lingerSeconds how long a session of an application stays after its last application is closed or its client
 *     disconnects, 0 for ever, at most 30 days
 * @param disconnectedSeconds how long any disconnected session stays, 0 for ever, at most 30 days
 */
public record SessionTimeouts(OptionalInt lingerSeconds, OptionalInt disconnectedSeconds) {

    /** Longest time that can be set, in seconds: 30 days. */
    public static final int MAX_SECONDS = 30 * 24 * 60 * 60;
    /** Inherits everything. */
    public static final SessionTimeouts INHERITED = new SessionTimeouts(OptionalInt.empty(), OptionalInt.empty());

    public SessionTimeouts {
        lingerSeconds.ifPresent(seconds -> require("linger timeout", Duration.ofSeconds(seconds)));
        disconnectedSeconds.ifPresent(seconds -> require("disconnected timeout", Duration.ofSeconds(seconds)));
    }

    /** Returns a valid timeout in seconds, and throws for any other. */
    public static int require(String what, Duration timeout) {
        Range.require(what, timeout, Duration.ZERO, Duration.ofSeconds(MAX_SECONDS));
        if (timeout.toNanosPart() != 0) {
            throw new IllegalArgumentException(what + " must be whole seconds, found " + Spans.text(timeout));
        }
        return (int) timeout.toSeconds();
    }
}
