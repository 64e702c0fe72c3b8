package io.usher.node.api.membership;

import io.usher.node.backup.BackupState;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.StateDigestAt;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the status of this broker's replication, also without a quorum. Thread-safe. */
public interface LocalReplica {

    /** Returns the status. May read the disk. */
    ReplicaStatus status() throws IOException;

    /** Returns the digest of the state at a revision, waited for within the deadline; 0 for the present one. */
    CompletionStage<StateDigestAt> digest(long minRevision, Deadline deadline);

    /** Returns the state of this broker's scheduled backups. Does not read the disk. */
    default Optional<BackupState> backups() {
        return Optional.empty();
    }
}
