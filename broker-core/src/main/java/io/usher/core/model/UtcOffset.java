package io.usher.core.model;

/**
 * The present offset of a time zone, as the tables of the broker that made a command give it. These tables change with
 * the JDK, so the core never reads them.
 *
 * @param seconds east of UTC, at most 18 hours either way
 */
public record UtcOffset(String zone, int seconds) {

    /** Longest name of a zone in characters. */
    public static final int MAX_ZONE = 64;

    /** Most offsets in one command; there are about 600 zones. */
    public static final int MAX_OFFSETS = 1_000;

    private static final int MAX_SECONDS = 18 * 3_600;

    public UtcOffset {
        Identifier.requireText("zone", zone, MAX_ZONE);
        Range.require("offset in seconds", seconds, -MAX_SECONDS, MAX_SECONDS);
    }
}
