package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;

/** Removes a join token: nobody joins with it any more. */
public record RevokeJoinToken(LogPosition id) implements Command {

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.THIRD;
    }
}
