package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.LogEnd;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.PreVote;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.ratisfixes.CommitWatch;
import io.usher.node.replication.ratisfixes.DeadConnections;
import io.usher.node.replication.ratisfixes.VoteConnections;
import io.usher.node.replication.ratisfixes.VoteRequests;
import io.usher.node.replication.storage.StorageDirectory;
import io.usher.node.tls.ConnectionWatch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CaughtUpListeners;
import org.apache.ratis.server.impl.ListenerPromotion;
import org.apache.ratis.server.impl.TrailingEntry;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Ratis server of this broker, from start to close. */
final class RaftNode implements AutoCloseable {

    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    private final AtomicLong lastCall = new AtomicLong();
    private final RaftServer server;
    private final BrokerStateMachine stateMachine;
    private final RatisConsensus consensus;
    private final RaftGroupId groupId;
    private final RaftElections elections;
    private final RaftMetrics metrics;
    private final ConnectionWatch certificates;

    private RaftNode(
            RaftServer server,
            BrokerStateMachine stateMachine,
            RatisConsensus consensus,
            RaftGroupId groupId,
            RaftElections elections,
            RaftMetrics metrics,
            ConnectionWatch certificates) {
        this.server = server;
        this.stateMachine = stateMachine;
        this.consensus = consensus;
        this.groupId = groupId;
        this.elections = elections;
        this.metrics = metrics;
        this.certificates = certificates;
    }

    /**
     * Starts Ratis.
     *
     * @throws IOException when the address is taken or the log cannot be opened
     */
    static RaftNode start(
            ReplicationSettings settings,
            StorageDirectory storage,
            BrokerStateMachine stateMachine,
            RatisConsensus consensus)
            throws IOException {
        PeerGroup group = settings.group();
        requireFree(group.bindAddress(group.listening().raftAddress()));
        RaftGroupId groupId = RaftGroupId.valueOf(storage.group());
        VoteRequests votes = new VoteRequests();
        RaftSettings.Wiring wiring = RaftSettings.wiring(group, votes);
        RaftPeerId self = RaftPeerId.valueOf(group.self().value());
        RaftMetrics metrics = RaftMetrics.open(RaftGroupMemberId.valueOf(self, groupId));
        RaftServer server;
        try {
            server = server(settings, storage, stateMachine, wiring.parameters());
        } catch (IOException | RuntimeException e) {
            metrics.close();
            throw e;
        }
        RaftElections elections = new RaftElections(server, groupId, group.self());
        RaftNode node =
                new RaftNode(server, stateMachine, consensus, groupId, elections, metrics, wiring.certificates());
        try {
            server.start();
            votes.open(server.getDivision(groupId));
            consensus.open(server.getDivision(groupId));
            return node;
        } catch (CompletionException e) {
            node.close();
            throw new IOException("the log cannot be opened: " + e.getCause(), e.getCause());
        } catch (IOException | RuntimeException e) {
            node.close();
            throw new IOException("the log cannot be opened: " + e.getMessage(), e);
        }
    }

    private static RaftServer server(
            ReplicationSettings settings,
            StorageDirectory storage,
            BrokerStateMachine stateMachine,
            Parameters parameters)
            throws IOException {
        PeerGroup group = settings.group();
        RaftGroupId groupId = RaftGroupId.valueOf(storage.group());
        Path raftDirectory = storage.raftDirectory();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(group.self().value()))
                // The members until the log names them. A directory that began as one of a joining broker never founds
                // a site.
                .setGroup(RaftGroup.valueOf(groupId, startGroup(group, storage)))
                // Formats an empty directory and nothing else.
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(stateMachine)
                .setProperties(RaftSettings.properties(settings, raftDirectory))
                .setParameters(parameters)
                .build();
        RaftSettings.setAppendTimeout(server);
        return server;
    }

    private static List<RaftPeer> startGroup(PeerGroup group, StorageDirectory storage) {
        if (storage.alone()) {
            return List.of(raftPeer(group.selfPeer()));
        }
        return storage.joined()
                ? List.of(RaftPeer.newBuilder(raftPeer(group.selfPeer()))
                        .setStartupRole(RaftPeerRole.LISTENER)
                        .build())
                : group.peers().stream().map(RaftNode::raftPeer).toList();
    }

    static RaftPeer raftPeer(Peer peer) {
        return RaftPeer.newBuilder()
                .setId(peer.id().value())
                .setAddress(peer.raftAddress())
                // This address is not used for Ratis clients, since there are none: it carries the peer address in
                // changes of the group.
                .setClientAddress(peer.peerAddress())
                .build();
    }

    /** Ratis ends the process when it cannot listen; this check throws a readable error first. */
    private static void requireFree(InetSocketAddress wanted) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(wanted);
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + wanted + " for Raft: " + e.getMessage()
                            + "; free the port or give this broker another raft address",
                    e);
        }
    }

    /**
     * Reopens the connections to another broker. Calls in flight on the old ones may still be answered; this waits for
     * them, up to some seconds.
     */
    void reconnect(BrokerId other) {
        server.getServerRpc()
                .handleException(RaftPeerId.valueOf(other.value()), new IOException("it may be reachable again"), true);
    }

    /** Reopens the connections to another broker, and closes the old ones at once: they are dead. */
    void reopen(BrokerId other) {
        DeadConnections.replace(server.getServerRpc(), RaftPeerId.valueOf(other.value()));
    }

    /** The connections over which this broker asks for votes. */
    VoteConnections.Line voteLine() {
        return new VoteConnections.Line() {
            @Override
            public PreVote ask(BrokerId other, LogEnd own) throws IOException {
                return elections.preVote(other, own);
            }

            @Override
            public void reopen(BrokerId other) {
                reconnect(other);
            }
        };
    }

    ConnectionWatch certificates() {
        return certificates;
    }

    RaftMetrics metrics() {
        return metrics;
    }

    /** The part of this broker in elections. */
    RaftElections elections() {
        return elections;
    }

    /** Requests a change of the group from Ratis, unless the group has changed meanwhile. */
    CompletableFuture<RaftClientReply> change(GroupMembers from, GroupMembers to) throws IOException {
        SetConfigurationRequest.Arguments wanted = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(raftPeers(from.voters()))
                .setListenersInCurrentConf(raftPeers(from.standbys()))
                .setServersInNewConf(raftPeers(to.voters()))
                .setListenersInNewConf(raftPeers(to.standbys()))
                .build();
        RaftServer.Division division = division();
        return server.setConfigurationAsync(new SetConfigurationRequest(
                        ClientId.randomId(), server.getId(), groupId, lastCall.incrementAndGet(), wanted))
                .thenApply(reply -> {
                    CaughtUpListeners.mark(division);
                    return reply;
                });
    }

    /**
     * Whether this broker has no vote and acts as if it had one: a broker that has lost its vote does so until it
     * starts again. Only committed changes count.
     */
    boolean actsAsVoterWithoutVote() throws IOException {
        RaftServer.Division division = division();
        RaftConfiguration group = division.getRaftConf();
        boolean isSettled = group.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()
                && group.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
        return isSettled
                && group.getPeer(server.getId(), RaftPeerRole.LISTENER) != null
                && !division.getInfo().isListener();
    }

    /** Lets a standby continue that Ratis has deadlocked while it got its vote. */
    void unblockPromotion() {
        try {
            ListenerPromotion.unblock(division());
        } catch (IOException e) {
            LOG.debug("replication has ended", e);
        }
    }

    private static List<RaftPeer> raftPeers(List<Peer> peers) {
        return peers.stream().map(RaftNode::raftPeer).toList();
    }

    /**
     * Requests a leadership transfer from Ratis, which accepts no entries meanwhile.
     *
     * @param limit after which it gives up and accepts entries again
     */
    CompletableFuture<RaftClientReply> transfer(BrokerId to, Duration limit) throws IOException {
        return server.transferLeadershipAsync(new TransferLeadershipRequest(
                ClientId.randomId(),
                server.getId(),
                groupId,
                lastCall.incrementAndGet(),
                RaftPeerId.valueOf(to.value()),
                limit.toMillis()));
    }

    /** Index up to which the log is on disk and cannot be truncated any more. */
    long durableIndex() throws IOException {
        RaftLog log = division().getRaftLog();
        return Math.min(log.getFlushIndex(), log.getLastCommittedIndex());
    }

    /** The progress of the log, in memory and on disk. */
    DiskWatch.Reading logProgress() throws IOException {
        RaftLog log = division().getRaftLog();
        long flushed = log.getFlushIndex();
        TermIndex last = log.getLastEntryTermIndex();
        return new DiskWatch.Reading(
                last == null ? flushed : last.getIndex(),
                flushed,
                division().getInfo().isLeader());
    }

    /** The log as {@link CommitWatch} sees it. */
    CommitWatch.Log commitLog() {
        return new CommitWatch.Log() {
            @Override
            public CommitWatch.Reading read() throws IOException {
                RaftLog log = division().getRaftLog();
                return new CommitWatch.Reading(
                        log.getNextIndex() - 1, log.getLastCommittedIndex(), TrailingEntry.isMissed(division()));
            }

            @Override
            public void appendEmpty() throws IOException {
                TrailingEntry.append(division());
            }
        };
    }

    /** Whether Ratis has closed without a request and without a notification. */
    boolean hasClosedByItself() throws IOException {
        return !division().getInfo().isAlive() && !stateMachine.knowsOfShutdown();
    }

    RaftServer.Division division() throws IOException {
        return server.getDivision(groupId);
    }

    /** Lets Ratis record the newest snapshot and purge its log; returns when that is done. */
    void publishSnapshot() throws IOException {
        RaftClientReply reply = server.snapshotManagement(SnapshotManagementRequest.newCreate(
                ClientId.emptyClientId(),
                server.getId(),
                groupId,
                lastCall.incrementAndGet(),
                PUBLISH_TIMEOUT.toMillis(),
                1));
        if (!reply.isSuccess()) {
            throw new IOException("Ratis did not register a snapshot", reply.getException());
        }
    }

    @Override
    public void close() throws IOException {
        metrics.close();
        consensus.close();
        stateMachine.expectShutdown();
        server.close();
    }
}
