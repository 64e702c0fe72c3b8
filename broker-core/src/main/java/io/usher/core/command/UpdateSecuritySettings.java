package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.SecuritySettings;
import java.util.Optional;

/**
 * Replaces the security settings of the site.
 *
 * @param expected the etag of the site that the caller has seen; empty to overwrite any version
 */
public record UpdateSecuritySettings(Optional<LogPosition> expected, SecuritySettings security) implements Command {}
