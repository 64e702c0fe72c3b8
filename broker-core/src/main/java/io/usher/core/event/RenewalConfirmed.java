package io.usher.core.event;

import io.usher.core.model.authority.RenewedKey;

/** A holder has renewed from the new CA. */
public record RenewalConfirmed(RenewedKey key) implements Event.RotationEvent {

    @Override
    public void accept(EventHandler handler) {
        handler.handle(this);
    }
}
