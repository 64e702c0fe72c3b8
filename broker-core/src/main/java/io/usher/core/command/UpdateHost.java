package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import java.util.Optional;

/**
 * Replaces a host's settings.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateHost(HostId id, Optional<LogPosition> expected, HostSettings settings) implements Command {}
