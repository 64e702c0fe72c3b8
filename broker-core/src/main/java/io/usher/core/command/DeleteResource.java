package io.usher.core.command;

import io.usher.core.model.resource.ResourceId;

/** Removes a resource. Its sessions continue. */
public record DeleteResource(ResourceId id) implements Command {}
