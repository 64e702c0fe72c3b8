package io.usher.node.replication;

/** The settings of replication. */
public record ReplicationSettings(
        PeerGroup group,
        StorageSettings storage,
        ElectionSettings election,
        BatchSettings batching,
        SnapshotSettings snapshots) {

    /** The same for a broker that must first hear how its group has changed. */
    public ReplicationSettings withLongTimeouts() {
        return new ReplicationSettings(group, storage, election.withLongTimeouts(), batching, snapshots);
    }
}
