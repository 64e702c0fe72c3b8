package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.FolderSettings;

/** Adds a folder. Refused when the id is taken, its parent does not exist, or it would be nested too deeply. */
public record CreateFolder(FolderId id, FolderSettings settings) implements Command {

    @Override
    public FeatureLevel needs() {
        return settings.filter().needs();
    }
}
