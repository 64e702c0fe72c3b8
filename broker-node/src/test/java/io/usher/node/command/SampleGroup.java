package io.usher.node.command;

import io.usher.core.PolicyReplay;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.BrokerView;
import io.usher.node.api.ClusterGrpc;
import io.usher.node.api.backup.BackupStatuses;
import io.usher.node.api.call.Calls;
import io.usher.node.api.membership.BrokerFacts;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.api.membership.OtherBrokers;
import io.usher.node.backup.BackupState;
import io.usher.node.backup.StoredBackup;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.ReplicaStatus.DiskSpace;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.StateDigestAt;
import io.usher.proto.v1.BrokerStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The group of the sample site: b1 leads, b2 follows, and b3 is a little behind. */
public final class SampleGroup implements LocalReplica, OtherBrokers {

    private final LocalReplicatedBroker broker;
    private final String address;

    private SampleGroup(LocalReplicatedBroker broker, String address) {
        this.broker = broker;
        this.address = address;
    }

    /** The cluster service of this group, whose brokers all have one address. */
    public static ClusterGrpc service(Calls calls, LocalReplicatedBroker broker, String address) {
        SampleGroup group = new SampleGroup(broker, address);
        Instant started = Instant.now().minus(Duration.ofHours(3));
        BrokerFacts facts = new BrokerFacts("bremen", address, "b1.example:7401", "0.2.0", started, "group");
        return new ClusterGrpc(calls, group, group, facts, Runnable::run);
    }

    private static Peer peer(String id) {
        return new Peer(new BrokerId(id), id + ".example:7401", id + ".example:7402");
    }

    @Override
    public ReplicaStatus status() {
        return new ReplicaStatus(
                new BrokerId("b1"),
                ReplicaStatus.Role.PRIMARY,
                7,
                Optional.of(new BrokerId("b1")),
                90,
                90,
                OptionalLong.of(50),
                List.of(
                        new PeerContact(peer("b2"), Optional.of(Duration.ofMillis(40)), OptionalLong.of(90)),
                        new PeerContact(peer("b3"), Optional.of(Duration.ofMillis(310)), OptionalLong.of(88))),
                new DiskSpace(3 << 20, 40L << 30),
                List.of());
    }

    @Override
    public CompletionStage<StateDigestAt> digest(long minRevision, Deadline deadline) {
        return broker.read(Freshness.STALE, deadline, view -> PolicyReplay.digestOf(view.image()))
                .thenApply(found -> new StateDigestAt(found.applied().index(), found.value()));
    }

    /** Unless backups are off, each broker has one, except that the disk of b3 is too small for a year's. */
    private Optional<BackupState> backupsOf(String id) {
        BrokerView view = broker.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(5)), found -> found)
                .toCompletableFuture()
                .join()
                .value();
        Path file = Path.of("/var/lib/usher-backups/bremen_" + id + "_20260301T120000Z.backup");
        List<StoredBackup> stored = List.of(new StoredBackup(file, Run.NOW, false, 14_500));
        boolean isFull = id.equals("b3") && view.config().values("backups.keep").contains("365");
        Optional<String> error = isFull ? Optional.of("No space left on device") : Optional.empty();
        BackupState.Keys keys = view.config().find("backups.passphrase").isPresent()
                ? BackupState.Keys.INCLUDED
                : BackupState.Keys.NO_PASSPHRASE;
        return BackupStatuses.isScheduled(view)
                ? Optional.of(new BackupState(true, false, stored, error, keys, List.of()))
                : Optional.empty();
    }

    @Override
    public Optional<BackupState> backups() {
        return backupsOf("b1");
    }

    /** All serve clients at one address, where this one answers for them. */
    @Override
    public SortedMap<BrokerId, Addresses> known() {
        SortedMap<BrokerId, Addresses> known = new TreeMap<>();
        for (String id : List.of("b2", "b3")) {
            known.put(new BrokerId(id), new Addresses(address, id + ".example:7401", true));
        }
        return known;
    }

    @Override
    public CompletionStage<BrokerStatus> ask(BrokerId id, Deadline deadline) {
        boolean isBehind = id.value().equals("b3");
        BrokerStatus.Builder status = BrokerStatus.newBuilder();
        backupsOf(id.value()).ifPresent(state -> status.setBackups(BackupStatuses.toProto(state, Run.NOW)));
        return CompletableFuture.completedFuture(status.setBroker(id.value())
                .setApiAddress(address)
                .setPeerAddress(id + ".example:7401")
                .setRole(BrokerStatus.Role.ROLE_SECONDARY)
                .setTerm(7)
                .setPrimary("b1")
                .setCommitIndex(isBehind ? 88 : 90)
                .setAppliedIndex(isBehind ? 88 : 90)
                .setVersion("0.2.0")
                .setHighestFeatureLevel(FeatureLevel.highest().value())
                .build());
    }
}
