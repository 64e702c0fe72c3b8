package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;

/** Begins to replace the site's CAs. */
public record StartRotation() implements Command {

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.SECURITY;
    }
}
