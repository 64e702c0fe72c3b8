package io.usher.core.model.power;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;

/**
 * The present offset of a time zone, as the primary's tables give it.
 *
 * @param seconds east of UTC, at most 18 hours either way
 */
public record UtcOffset(String zone, int seconds) {

    private static final int MAX_SECONDS = 18 * 3_600;

    public UtcOffset {
        Identifier.requireText("zone", zone, Timetable.MAX_ZONE);
        Range.require("offset in seconds", seconds, -MAX_SECONDS, MAX_SECONDS);
    }
}
