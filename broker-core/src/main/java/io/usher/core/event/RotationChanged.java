package io.usher.core.event;

import io.usher.core.model.authority.Rotation;

/** A rotation of the site's CAs began, got its CAs or entered another phase. */
public record RotationChanged(Rotation rotation) implements Event.RotationEvent {

    @Override
    public void accept(EventHandler handler) {
        handler.handle(this);
    }
}
