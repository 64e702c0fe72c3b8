package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.HostId;

/**
 * Ends the dedication of a host. Its sessions continue.
 *
 * @param cleaned whether the owner's files are gone, so that any user may get the host. It may have lost its binding
 *     earlier
 */
public record DeleteBinding(
        HostId host, @AddedLater(level = 7) boolean cleaned) implements Command {

    /** A host that has its owner's files stays kept. */
    public DeleteBinding(HostId host) {
        this(host, false);
    }

    @Override
    public FeatureLevel needs() {
        return cleaned ? FeatureLevel.KEPT_MACHINES : Command.super.needs();
    }
}
