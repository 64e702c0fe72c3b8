package io.usher.node.peer;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.membership.OtherBrokers;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetBrokerStatusResponse;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks the other brokers of the group for their status, on the peer address, where brokers trust each other. */
public final class PeerStatuses implements OtherBrokers {

    private final BrokerId self;
    private final Supplier<GroupMembers> members;
    private final Function<BrokerId, String> apiAddresses;
    private final PeerChannels channels;
    private final String raftGroup;

    /**
     * All of the group but this broker.
     *
     * @param members current members of the group
     * @param apiAddresses where each serves clients, host:port; empty text where that is not known
     * @param raftGroup id of the group
     */
    public PeerStatuses(
            BrokerId self,
            Supplier<GroupMembers> members,
            Function<BrokerId, String> apiAddresses,
            PeerChannels channels,
            String raftGroup) {
        this.self = self;
        this.members = members;
        this.apiAddresses = apiAddresses;
        this.channels = channels;
        this.raftGroup = raftGroup;
    }

    @Override
    public Map<BrokerId, Addresses> known() {
        Map<BrokerId, Addresses> known = new TreeMap<>();
        GroupMembers group = members.get();
        for (Peer peer : group.all()) {
            if (!peer.id().equals(self)) {
                known.put(
                        peer.id(),
                        new Addresses(apiAddresses.apply(peer.id()), peer.raftAddress(), group.isVoter(peer.id())));
            }
        }
        return known;
    }

    @Override
    public CompletionStage<BrokerStatus> ask(BrokerId broker, Deadline deadline) {
        Optional<Peer> found = members.get().find(broker);
        if (found.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("broker " + broker + " is no longer a member of the cluster"));
        }
        Peer peer = found.get();
        long millis = Math.max(1, deadline.remaining().toMillis());
        return channels.callAfresh(
                        peer,
                        channel -> GrpcPeerLink.stage(ClusterServiceGrpc.newFutureStub(channel)
                                .withDeadlineAfter(millis, TimeUnit.MILLISECONDS)
                                .getBrokerStatus(GetBrokerStatusRequest.getDefaultInstance())))
                .thenApply(GetBrokerStatusResponse::getStatus)
                .thenApply(this::judged);
    }

    /** Primary, term and entries that a broker with another log reports mean nothing here. */
    private BrokerStatus judged(BrokerStatus status) {
        if (status.getGroup().equals(raftGroup)) {
            return status;
        }
        return status.toBuilder()
                .setRole(BrokerStatus.Role.ROLE_OTHER_LOG)
                .clearTerm()
                .clearPrimary()
                .clearCommitIndex()
                .clearAppliedIndex()
                .clearLastContact()
                .clearSnapshotIndex()
                .clearWarnings()
                .clearConditions()
                .addWarnings("it has the log of another site with the same id, and cannot take part in this one: stop"
                        + " it, and compare its 'peers' and its storage directory with those of the other brokers")
                .build();
    }
}
