package io.usher.core.model.resource;

import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.Former;

/**
 * A folder of resources and other folders. Its content has the folder's state unless its own is stricter, and is
 * available only to users whom the folder's filter admits.
 *
 * @param changed position of the latest change; serves as the etag
 */
public record Folder(FolderId id, FolderSettings settings, LogPosition changed) implements Former {}
