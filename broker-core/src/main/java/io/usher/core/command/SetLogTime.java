package io.usher.core.command;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;

/**
 * Sets log time after a wrong clock has moved it. The only command by which log time goes back.
 *
 * @param time by the clock of the broker that was asked
 */
public record SetLogTime(LogTime time) implements Command {

    /** Its decision relies on a founded site, and there is none at the level of the empty state. */
    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SET_LOG_TIME;
    }

    @Override
    public Command asked() {
        return new SetLogTime(LogTime.ZERO);
    }
}
