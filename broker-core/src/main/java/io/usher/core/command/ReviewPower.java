package io.usher.core.command;

import io.usher.core.model.Range;
import io.usher.core.model.UtcOffset;
import java.util.List;

/**
 * Starts, stops and resets machines as users and the policies of pools call for. Proposed by the primary; harmless when
 * there is nothing to do.
 *
 * @param offsets of the time zones in the timetables of pools, at most 1000; a zone that is missing counts as UTC
 */
public record ReviewPower(List<UtcOffset> offsets) implements Command {

    public ReviewPower {
        Range.require("number of time zones", offsets.size(), 0, UtcOffset.MAX_OFFSETS);
        offsets = List.copyOf(offsets);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Records only what is new. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
