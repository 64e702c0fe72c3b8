package io.usher.core.model.broker;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import java.time.Duration;
import java.util.Optional;

/**
 * A temporary log level of a broker.
 *
 * @param category name of a package or class, at most {@link #MAX_CATEGORY} characters; empty for all
 * @param lasting how long, 1 s to 7 days
 * @param until when it is over; empty where it is yet to begin
 */
public record RaisedLog(LogLevel level, String category, Duration lasting, Optional<LogTime> until) {

    private static final int MAX_CATEGORY = 128;

    public RaisedLog {
        Identifier.requireText("category", category, MAX_CATEGORY);
        Range.require("log level duration", lasting, Duration.ofSeconds(1), Duration.ofDays(7));
    }

    /** The same level, which begins now unless it has begun already. */
    RaisedLog begun(LogTime now) {
        return until.isPresent() ? this : new RaisedLog(level, category, lasting, Optional.of(now.plus(lasting)));
    }

    /** Whether it is over. */
    public boolean isOver(LogTime now) {
        return until.filter(end -> !end.isAfter(now)).isPresent();
    }
}
