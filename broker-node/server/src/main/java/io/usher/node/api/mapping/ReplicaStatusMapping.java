package io.usher.node.api.mapping;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.BrokerStatus;
import java.util.Optional;

/** Maps the status of a broker. */
public final class ReplicaStatusMapping {

    private static final EnumMapping<ReplicaStatus.Role, BrokerStatus.Role> ROLES =
            EnumMapping.of(ReplicaStatus.Role.class, BrokerStatus.Role.class, "ROLE_");

    private ReplicaStatusMapping() {}

    /** Returns the status that a broker's replication reports. */
    public static BrokerStatus toProto(ReplicaStatus status) {
        BrokerStatus.Builder builder = BrokerStatus.newBuilder()
                .setBroker(status.self().value())
                .setRole(ROLES.toProto(status.role()))
                .setTerm(status.term())
                .setPrimary(status.primary().map(BrokerId::value).orElse(""))
                .setCommitIndex(Math.max(0, status.committed()))
                .setAppliedIndex(Math.max(0, status.applied()))
                .setSnapshotIndex(Math.max(0, status.snapshot().orElse(0)))
                .setDiskFreeBytes(status.disk().free())
                .setDiskUsedBytes(status.disk().used())
                .addAllWarnings(status.warnings());
        String self = Names.of(status.self());
        status.conditions().forEach(own -> builder.addConditions(ConditionMessages.toProto(own.about(self))));
        status.peers().stream()
                .filter(contact ->
                        status.primary().equals(Optional.of(contact.peer().id())))
                .flatMap(contact -> contact.lastContact().stream())
                .findFirst()
                .ifPresent(time -> builder.setLastContact(Times.of(time)));
        return builder.build();
    }

    /**
     * Returns what one broker knows of another that did not answer.
     *
     * @param asked what is known without either of them
     */
    public static BrokerStatus withContact(BrokerStatus asked, ReplicaStatus witness) {
        for (PeerContact contact : witness.peers()) {
            if (contact.peer().id().value().equals(asked.getBroker())) {
                BrokerStatus.Builder builder = asked.toBuilder();
                contact.lastContact().ifPresent(time -> builder.setLastContact(Times.of(time)));
                return builder.build();
            }
        }
        return asked;
    }
}
