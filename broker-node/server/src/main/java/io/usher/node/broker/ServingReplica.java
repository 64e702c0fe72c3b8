package io.usher.node.broker;

import io.usher.node.api.call.ClockCheck;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.backup.BackupState;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.StateDigestAt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A replica whose status also has the problems that a broker finds while it serves.
 *
 * @param further sources of conditions, none of which blocks
 */
record ServingReplica(LocalReplica replica, ClockCheck clocks, List<Supplier<List<Condition>>> further)
        implements LocalReplica {
    @Override
    public ReplicaStatus status() throws IOException {
        ReplicaStatus status = replica.status();
        return status.plus(ConditionType.CLOCK.ofEach(clocks.warnings(status.role() == ReplicaStatus.Role.PRIMARY)))
                .plus(further.stream().flatMap(source -> source.get().stream()).toList());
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
