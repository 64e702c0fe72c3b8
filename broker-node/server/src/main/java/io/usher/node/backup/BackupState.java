package io.usher.node.backup;

import java.util.List;
import java.util.Optional;

/**
 * What a broker reports about its backups.
 *
 * @param isRunning whether a backup has been requested or is being written
 * @param stored newest first
 * @param error why the latest attempt failed; empty after a success
 * @param includesKeys false on a manually configured machine, which saves only the state
 * @param omitted files that the gateway's configuration names and the broker cannot read
 */
public record BackupState(
        boolean isScheduled,
        boolean isRunning,
        List<StoredBackup> stored,
        Optional<String> error,
        boolean includesKeys,
        List<String> omitted) {

    public static final BackupState NONE = new BackupState(false, false, List.of(), Optional.empty(), true, List.of());

    public BackupState {
        stored = List.copyOf(stored);
        omitted = List.copyOf(omitted);
    }

    public Optional<StoredBackup> latest() {
        return stored.stream().findFirst();
    }
}
