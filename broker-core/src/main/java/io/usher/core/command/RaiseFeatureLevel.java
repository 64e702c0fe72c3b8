package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;

/**
 * Raises the feature level of the site: from now on commands of this level may be in the log. Proposed by the primary
 * when every broker has reported that it supports the level; a broker that does not stops. The level is never lowered.
 */
public record RaiseFeatureLevel(FeatureLevel level) implements Command {

    /** A level is never lowered: a repetition finds the site at the level, or is refused. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
