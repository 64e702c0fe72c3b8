package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;

/** Publishes a resource. Refused when the id is taken or a pool does not exist. */
public record CreateResource(ResourceId id, ResourceKind kind, ResourceSettings settings) implements Command {

    @Override
    public FeatureLevel needs() {
        return settings.filter().needs();
    }
}
