package io.usher.core.command;

import io.usher.core.model.resource.FolderId;

/** Removes a folder. Refused while it contains folders or resources. */
public record DeleteFolder(FolderId id) implements Command {}
