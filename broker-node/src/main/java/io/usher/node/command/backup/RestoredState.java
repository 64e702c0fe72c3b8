package io.usher.node.command.backup;

import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.SavedFile;
import io.usher.node.backup.SavedMachine;
import io.usher.node.backup.SiteFiles;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.config.option.Sources;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.offline.OfflineBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fills the broker's storage directory: the state of the site, and the keys of second factors.
 *
 * @param attempt which restore of this backup it is, from 1
 */
record RestoredState(MachineFolders folders, Path backup, SavedMachine saved, int attempt) implements SetupStep {

    @Override
    public String what() {
        return "restore the state of the site in " + folders.storage();
    }

    /** Once the broker has started. Until then each part of the step can be repeated. */
    @Override
    public boolean isDone() {
        return Files.exists(folders.storage().resolve("raft"));
    }

    @Override
    public void run() {
        Sources file = new Sources(Optional.of(folders.configuration(Service.BROKER)), Map.of(), Map.of());
        ServerConfig config = new ServerConfiguration().load(file).config();
        List<SavedFile> factorKeys = saved.filesBelow(folders.root(), new SiteFiles(folders.root()).factorKeys());
        try {
            new ServiceDirectory(folders.storage()).requireNoLinks();
            if (Files.exists(folders.storage().resolve("identity"))) {
                new BackupArchive(backup).restoreRecord(folders.storage());
            } else {
                OfflineBackups.restore(backup, attempt, config);
            }
            for (SavedFile key : factorKeys) {
                key.restoreIn(folders.root());
            }
            folders.give(folders.storage(), Service.BROKER);
        } catch (IOException e) {
            throw WrittenConfiguration.failed(folders.storage(), e);
        }
    }
}
