package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.Branding;
import java.util.Optional;

/**
 * Replaces the branding of the portal.
 *
 * @param expected the etag of the site that the caller has seen; empty to overwrite any version
 */
public record UpdateBranding(Optional<LogPosition> expected, Branding branding) implements Command {}
