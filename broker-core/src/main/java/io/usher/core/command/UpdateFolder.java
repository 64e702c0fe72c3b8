package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.FolderSettings;
import java.util.Optional;

/**
 * Replaces a folder's settings. Another parent moves it with its content.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateFolder(FolderId id, Optional<LogPosition> expected, FolderSettings settings) implements Command {

    @Override
    public FeatureLevel needs() {
        return settings.filter().needs();
    }
}
