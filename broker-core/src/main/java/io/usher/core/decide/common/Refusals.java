package io.usher.core.decide.common;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.state.Limits;

/** Refusals that assignments have in common with other commands. */
public final class Refusals {

    private Refusals() {}

    public static Refusal resourceNotFound(ResourceId id) {
        return Refusal.of(RefusalReason.RESOURCE_NOT_FOUND, "resource", id);
    }

    public static Ruling tooManyBindings() {
        return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "bindings", "bound", Limits.BINDINGS);
    }
}
