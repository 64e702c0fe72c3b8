package io.usher.core.model.resource;

import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.Former;

/**
 * A published desktop or application.
 *
 * @param changed position of the latest change; serves as the etag
 */
public record Resource(ResourceId id, ResourceKind kind, ResourceSettings settings, LogPosition changed)
        implements Former {

    public Resource {
        if (kind == ResourceKind.APPLICATION && settings.commandLine().isEmpty()) {
            throw new IllegalArgumentException("an application must have a command line, found none");
        }
    }
}
