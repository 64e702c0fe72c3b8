package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;

/** Lets a rotation go on without those who have not renewed, and so locks them out. */
public record SkipRenewals() implements Command {

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SECURITY;
    }
}
