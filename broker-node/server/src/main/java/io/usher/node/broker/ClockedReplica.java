package io.usher.node.broker;

import io.usher.node.api.call.ClockCheck;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.backup.BackupState;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.StateDigestAt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A replica whose status also warns of wrong clocks. */
record ClockedReplica(LocalReplica replica, ClockCheck clocks) implements LocalReplica {

    @Override
    public ReplicaStatus status() throws IOException {
        ReplicaStatus status = replica.status();
        List<String> warnings = new ArrayList<>(status.warnings());
        warnings.addAll(clocks.warnings(status.role() == ReplicaStatus.Role.PRIMARY));
        return status.withWarnings(warnings);
    }

    @Override
    public Optional<BackupState> backups() {
        return replica.backups();
    }

    @Override
    public CompletionStage<StateDigestAt> digest(long minRevision, Deadline deadline) {
        return replica.digest(minRevision, deadline);
    }
}
