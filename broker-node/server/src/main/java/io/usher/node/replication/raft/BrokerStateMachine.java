package io.usher.node.replication.raft;

import io.usher.core.Outcome;
import io.usher.core.command.SetLogTime;
import io.usher.core.model.LogPosition;
import io.usher.node.replication.FaultHandler;
import io.usher.node.replication.client.EntryResults;
import io.usher.node.replication.client.Replica;
import io.usher.node.replication.codec.LogEntryCodec;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.DurableVotes;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state machine that Ratis calls. Delegates every call, and contains no rule of the domain. */
final class BrokerStateMachine extends BaseStateMachine {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerStateMachine.class);

    private final Replica replica;
    private final RatisConsensus consensus;
    private final EntryResults results;
    private final LeadershipEvents leadership;
    private final FaultHandler faults;
    private final LogClock clock;
    private final GroupAdmission admission;
    private final Snapshots snapshots;
    private final SnapshotTaker taker;
    private final StorageDirectory storage;
    /** Whether the reason why Ratis closes is known. */
    private volatile boolean explained;

    BrokerStateMachine(Replica replica, RatisConsensus consensus, Collaborators collaborators, Durable durable) {
        this.replica = replica;
        this.consensus = consensus;
        this.results = collaborators.results();
        this.leadership = collaborators.leadership();
        this.faults = collaborators.faults();
        this.clock = collaborators.clock();
        this.admission = collaborators.admission();
        this.snapshots = durable.snapshots();
        this.taker = durable.taker();
        this.storage = durable.storage();
    }

    /** The listeners and helpers of the state machine. */
    record Collaborators(
            EntryResults results,
            LeadershipEvents leadership,
            FaultHandler faults,
            LogClock clock,
            GroupAdmission admission) {}

    /** The durable parts of the state machine. */
    record Durable(Snapshots snapshots, SnapshotTaker taker, StorageDirectory storage) {}

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        getLifeCycle().startAndTransition(() -> {
            super.initialize(server, group, raftStorage);
            DurableVotes.install(raftStorage, storage.logDirectory()::sync);
            // An earlier process may have ended between a rename and its sync.
            storage.logDirectory().sync();
            storage.installRestored(
                    raftStorage.getStorageDir().getStateMachineDir().toPath());
            snapshots.init(raftStorage);
            load();
            continueLogFromState();
            // By now Ratis has formatted an empty directory, and has not voted yet.
            storage.markFormatted();
        });
    }

    private void continueLogFromState() throws IOException {
        Replica.Capture begin = replica.capture();
        LogPosition applied = begin.image().applied();
        storage.continueLogFrom(begin.position().index(), applied.equals(LogPosition.NONE) ? -1 : applied.index());
    }

    private void load() throws IOException {
        Optional<Replica.Capture> capture = snapshots.load();
        if (capture.isPresent()) {
            Replica.Position position = capture.get().position();
            replica.restore(capture.get());
            clock.applied(capture.get().image().now(), position.term());
            setLastAppliedTermIndex(TermIndex.valueOf(position.term(), position.index()));
            taker.restored(position.index());
        }
    }

    /**
     * A snapshot from the primary is about to replace the local one. Ratis abandons the installation when this method
     * throws.
     */
    @Override
    public void pause() {
        try {
            storage.syncReceivedSnapshot();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot force the snapshot that the primary sent to the disk", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** The snapshot from the primary is in place. */
    @Override
    public void reinitialize() throws IOException {
        try {
            storage.logDirectory().sync();
            load();
        } catch (IOException | RuntimeException e) {
            faults.halt("cannot read the snapshot that the primary sent", e);
            throw e;
        }
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    /** Called by the thread that writes the log, before it syncs and acknowledges entries. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            storage.logDirectory().syncNewSegments();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Called on the applying thread, so it writes nothing: the snapshot is on disk already. */
    @Override
    public long takeSnapshot() throws IOException {
        return snapshots.publish();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    /** Called in parallel, so stamps may be out of log order; the core never lets time go back. */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        ByteString joined = request.getMessage().getContent();
        ByteString stamp = UnsafeByteOperations.unsafeWrap(
                LogEntryCodec.stamp(clock.now(consensus.currentTerm()), replica.featureLevel()));
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(joined.concat(stamp))
                .build();
    }

    /** Called sequentially, under the lock of the log, right before the entry is written. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws StateMachineException {
        if (!consensus.mayEnter(transaction.getClientRequest().getCallId())) {
            // This broker leads again, in a later term; only this entry is too late.
            throw new StateMachineException("the term of the entry is over", new IllegalStateException(), false);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto raftEntry = transaction.getLogEntry();
        try {
            StateMachineLogEntryProto content = raftEntry.getStateMachineLogEntry();
            LogEntryCodec.Entry entry =
                    LogEntryCodec.decode(content.getLogData().asReadOnlyByteBuffer());
            Replica.Position position = new Replica.Position(raftEntry.getTerm(), raftEntry.getIndex());
            List<Outcome> outcomes = replica.apply(position, entry);
            for (int i = 0; i < outcomes.size(); i++) {
                if (entry.proposals().get(i).command() instanceof SetLogTime
                        && !outcomes.get(i).events().isEmpty()) {
                    clock.forget();
                }
                clock.applied(outcomes.get(i).time(), raftEntry.getTerm());
            }
            updateLastAppliedTermIndex(raftEntry.getTerm(), raftEntry.getIndex());
            taker.applied(content.getLogData().size());
            if (consensus.isOwn(content.getClientId())) {
                results.applied(content.getCallId(), outcomes);
            }
            return CompletableFuture.completedFuture(Message.EMPTY);
        } catch (RuntimeException | Error e) {
            faults.halt("cannot apply log entry " + raftEntry.getIndex() + " of term " + raftEntry.getTerm(), e);
            throw e;
        }
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        replica.skip(new Replica.Position(term, index));
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        LOG.info("broker {} learned that {} is the primary", member, leader);
        if (!member.getPeerId().equals(leader)) {
            clock.followsAnother();
        }
        leadership.changed();
    }

    /**
     * Called on every broker that has the entry, when the change is committed; without a term when the change came with
     * a snapshot.
     */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto changed) {
        syncGroup();
        admission.decided(changed);
        // A new primary begins with such an entry, and takes commands once it is committed.
        leadership.changed();
        if (term == 0) {
            markGroup();
        }
    }

    /** Ratis has just replaced its file of the members, which has to last when a snapshot replaces the entry. */
    private void syncGroup() {
        try {
            storage.logDirectory().sync();
        } catch (IOException e) {
            // A shutdown interrupts the threads of Ratis.
            if (explained) {
                LOG.debug("the members of the group were not synced before the shutdown", e);
            } else {
                faults.halt("cannot sync the members of the group; make sure that the disk works, then start again", e);
            }
        }
    }

    private void markGroup() {
        try {
            storage.markGroup();
        } catch (IOException e) {
            // Ratis tries again every few seconds.
            LOG.warn("cannot record the members of the group: {}", e.toString());
        }
    }

    @Override
    public void notifyLeaderReady() {
        leadership.changed();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        leadership.changed();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @SuppressWarnings("NullAway") LogEntryProto failed) {
        faults.halt("cannot write the log; make sure that the disk works and has room, then start again", cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        if (explained) {
            return;
        }
        explained = true;
        if (role.getRole() == RaftPeerRole.CANDIDATE) {
            // This broker asked for votes, and the answer was that the group has changed.
            faults.lostItsVote();
        } else {
            faults.halt(
                    "the Raft server closed by itself",
                    new IllegalStateException("closed at " + getLastAppliedTermIndex()));
        }
    }

    /** From now on a shutdown of Ratis is intended. */
    void expectShutdown() {
        explained = true;
    }

    /** Whether a shutdown of Ratis is intended, or was reported already. */
    boolean knowsOfShutdown() {
        return explained;
    }
}
