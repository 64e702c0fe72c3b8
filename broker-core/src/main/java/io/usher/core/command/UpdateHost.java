package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import java.util.Optional;

/**
 * Replaces a host's settings.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateHost(HostId id, Optional<LogPosition> expected, HostSettings settings) implements Command {

    @Override
    public FeatureLevel needs() {
        if (settings.machine().isPresent()) {
            return FeatureLevel.POWER;
        }
        return settings.agentlessAddress().isPresent() ? FeatureLevel.THIRD : FeatureLevel.FIRST;
    }
}
