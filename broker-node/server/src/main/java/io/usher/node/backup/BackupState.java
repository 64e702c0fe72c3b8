package io.usher.node.backup;

import java.util.List;
import java.util.Optional;

/**
 * What a broker reports about its backups.
 *
 * @param isRunning whether a backup has been requested or is being written
 * @param stored newest first
 * @param error why the latest attempt failed; empty after a success
 * @param omitted files that the gateway's configuration names and the broker cannot read
 */
public record BackupState(
        boolean isScheduled,
        boolean isRunning,
        List<StoredBackup> stored,
        Optional<String> error,
        Keys keys,
        List<String> omitted) {

    public static final BackupState NONE =
            new BackupState(false, false, List.of(), Optional.empty(), Keys.INCLUDED, List.of());

    /** Whether new backups have the site's keys, or why not. */
    public enum Keys {
        INCLUDED,
        NO_PASSPHRASE,
        /** They are not where a restore would put them, so a passphrase would not help. */
        MANUALLY_CONFIGURED
    }

    public BackupState {
        stored = List.copyOf(stored);
        omitted = List.copyOf(omitted);
    }

    public Optional<StoredBackup> latest() {
        return stored.stream().findFirst();
    }
}
