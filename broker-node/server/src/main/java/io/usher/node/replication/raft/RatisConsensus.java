package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.client.Consensus;
import io.usher.node.replication.client.LeadershipCheck;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends to the log of the Ratis server in this process. Thread-safe. */
final class RatisConsensus implements Consensus {

    private static final Logger LOG = LoggerFactory.getLogger(RatisConsensus.class);

    /** Distinguishes the entries of this process from all others. */
    private final long process = new SecureRandom().nextLong();

    private volatile ClientId clientId = ClientId.valueOf(new UUID(process, 0));
    private final Map<Long, Append> appends = new ConcurrentHashMap<>();
    private final Map<RaftPeerId, BrokerId> brokerIds = new ConcurrentHashMap<>();

    private volatile Optional<RaftServer.Division> division = Optional.empty();
    private volatile boolean closed;
    private final LeadershipCheck check;
    private final KnownPrimary known;

    RatisConsensus(LeadershipCheck check, KnownPrimary known) {
        this.check = check;
        this.known = known;
    }

    /** An entry in flight, without an answer of Ratis. */
    private static final class Append {
        private final AppendFailure failure;
        private final OptionalLong onlyIn;
        private volatile boolean started;

        Append(AppendFailure failure, OptionalLong onlyIn) {
            this.failure = failure;
            this.onlyIn = onlyIn;
        }
    }

    void open(RaftServer.Division opened) {
        division = Optional.of(opened);
    }

    void close() {
        closed = true;
    }

    /** Called every few milliseconds while a read waits. */
    void tick() {
        check.tick();
    }

    /** Whether this process appended the entry of a client. */
    boolean isOwn(ByteString client) {
        return ClientId.valueOf(client).getUuid().getMostSignificantBits() == process;
    }

    /**
     * Switches to a new client id. Ratis remembers the index of a client's last write as a chain over all its writes; a
     * write that never got an index keeps the chain growing forever, until the id is not used any more.
     */
    private synchronized void changeClientId() {
        clientId = ClientId.valueOf(new UUID(process, clientId.getUuid().getLeastSignificantBits() + 1));
    }

    /**
     * Ratis is about to write the entry, under the lock that also guards its term.
     *
     * @return whether it may; if not, the entry certainly does not enter the log
     */
    boolean mayEnter(long key) {
        Append append = appends.get(key);
        if (append == null) {
            return true;
        }
        if (append.onlyIn.isPresent() && append.onlyIn.getAsLong() != currentTerm()) {
            changeClientId();
            return false;
        }
        append.started = true;
        return true;
    }

    long currentTerm() {
        return division.map(open -> open.getInfo().getCurrentTerm()).orElse(-1L);
    }

    @Override
    public OptionalLong term() {
        // Before it runs, Ratis has not read its last term from disk.
        return division.map(RaftServer.Division::getInfo)
                .filter(info -> info.getLifeCycleState().isRunning())
                .map(info -> OptionalLong.of(info.getCurrentTerm()))
                .orElse(OptionalLong.empty());
    }

    @Override
    public OptionalLong leadingTerm() {
        if (closed || division.isEmpty()) {
            return OptionalLong.empty();
        }
        DivisionInfo info = division.get().getInfo();
        long term = info.getCurrentTerm();
        // The term is read before and after the role: a leadership that was won in between counts from the next call
        // on.
        return info.isLeaderReady() && info.getCurrentTerm() == term ? OptionalLong.of(term) : OptionalLong.empty();
    }

    @Override
    public Optional<BrokerId> primary() {
        return division.flatMap(open -> known.in(open.getInfo()))
                .map(leader -> brokerIds.computeIfAbsent(leader, id -> new BrokerId(id.toString())));
    }

    @Override
    public void append(long key, byte[] entry, OptionalLong onlyIn, AppendFailure failure) {
        Append append = new Append(failure, onlyIn);
        appends.put(key, append);
        Message message = Message.valueOf(UnsafeByteOperations.unsafeWrap(entry));
        send(key, message).whenComplete((reply, broken) -> {
            appends.remove(key);
            if (broken != null || !reply.isSuccess()) {
                LOG.debug("entry {} failed: {}", key, broken != null ? broken : reply.getException());
                append.failure.failed(append.started);
            }
        });
    }

    @Override
    public CompletionStage<Long> confirm(Deadline deadline) {
        OptionalLong term = leadingTerm();
        if (term.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new ReplicationException(Meaning.NO_PRIMARY, "this broker is not the primary"));
        }
        long committed = division.orElseThrow().getRaftLog().getLastCommittedIndex();
        return check.confirm(term.getAsLong(), deadline).thenApply(confirmed -> committed);
    }

    private CompletionStage<RaftClientReply> send(long callId, Message message) {
        if (closed || division.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("the log is not open"));
        }
        RaftServer.Division open = division.get();
        RaftGroupMemberId member = open.getMemberId();
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(member.getPeerId())
                .setGroupId(member.getGroupId())
                .setCallId(callId)
                .setMessage(message)
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // The division is asked directly: the server would hand the call to another thread and wait for it.
            return open instanceof RaftClientAsynchronousProtocol direct
                    ? direct.submitClientRequestAsync(request)
                    : open.getRaftServer().submitClientRequestAsync(request);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
