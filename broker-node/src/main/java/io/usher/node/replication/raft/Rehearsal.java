package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.client.LeadershipCheck;
import io.usher.node.replication.ratisfixes.AppenderClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the code of a change of the primary once, while no client waits for it: the first run loads and links hundreds
 * of classes. A Raft server of its own takes over from a dead primary, commits an entry and hands the lead on. It
 * shares nothing with the site: it has its own group, no socket, a log in memory, and its vote in a temporary folder.
 */
public final class Rehearsal extends BaseStateMachine {

    /** After the start of the broker, which it must not slow. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    private static final TimeDuration LIMIT = TimeDuration.valueOf(30, TimeUnit.SECONDS);
    private static final BrokerId SELF = new BrokerId("rehearsal");
    private static final BrokerId DEAD = new BrokerId("rehearsal-dead");
    private static final BrokerId NEXT = new BrokerId("rehearsal-next");
    private static final List<BrokerId> VOTERS = List.of(SELF, DEAD, NEXT);
    private static final AtomicBoolean BEGUN = new AtomicBoolean();
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);

    private final RaftGroupId group = RaftGroupId.randomId();
    private final CountDownLatch leads = new CountDownLatch(1);
    private final CountDownLatch applied = new CountDownLatch(1);

    private Rehearsal() {}

    /** Rehearses soon, on a thread of its own, once in a process. */
    public static void schedule() {
        if (!BEGUN.getAndSet(true)) {
            Thread thread = new Thread(Rehearsal::runLater, "rehearsal");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void runLater() {
        try {
            Thread.sleep(DELAY.toMillis());
            runIn(Path.of(System.getProperty("java.io.tmpdir")));
        } catch (IOException | RuntimeException e) {
            LOG.info("cannot rehearse an election, so the first one will take longer: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Rehearses now, and leaves nothing in the folder.
     *
     * @throws IOException when the folder cannot be written to, or a step does not happen
     */
    static void runIn(Path temporary) throws IOException, InterruptedException {
        AppenderClasses.initialize();
        Path folder = Files.createTempDirectory(temporary, "usher-rehearsal-");
        ExecutorService votes = Executors.newSingleThreadExecutor(task -> new Thread(task, "rehearsal-votes"));
        Rehearsal rehearsal = new Rehearsal();
        try (RaftServer server = rehearsal.server(folder)) {
            server.start();
            rehearsal.takeOver(server, votes);
            rehearsal.commit(server);
            rehearsal.handOver(server);
        } finally {
            votes.shutdownNow();
            FileUtils.deleteFully(folder);
        }
    }

    private RaftServer server(Path folder) throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new RehearsalPeers());
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        RaftServerConfigKeys.Log.setUseMemory(properties, true);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // No step is left to a timeout.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, LIMIT);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, LIMIT.multiply(2));
        List<RaftPeer> peers = VOTERS.stream()
                .map(voter -> RaftPeer.newBuilder().setId(voter.value()).build())
                .toList();
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(SELF.value()))
                .setGroup(RaftGroup.valueOf(group, peers))
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStateMachine(this)
                .setProperties(properties)
                .build();
    }

    private void takeOver(RaftServer server, ExecutorService votes) throws IOException, InterruptedException {
        var unused = server.appendEntries(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from(DEAD))
                .setLeaderTerm(1)
                .addEntries(LogEntryProto.newBuilder().setTerm(1).setMetadataEntry(MetadataProto.getDefaultInstance()))
                .build());
        RaftElectorate electorate = new RaftElectorate(
                () -> VOTERS, () -> Optional.of(DEAD), new RaftElections(server, group, SELF), votes);
        // Not through FastElection, which would report the death in the log of the broker.
        var ends = electorate.logEnds(List.of(NEXT));
        LOG.debug("rehearsing an election; the others have {}", ends);
        electorate.stand(DEAD);
        await(leads, "did not lead");
    }

    private void commit(RaftServer server) throws IOException, InterruptedException {
        RatisConsensus consensus = new RatisConsensus(
                new LeadershipCheck(SELF, List::of, (peer, deadline) -> new CompletableFuture<>()),
                new KnownPrimary(ElectionSettings.DEFAULTS.most()));
        consensus.open(server.getDivision(group));
        consensus.append(1, new byte[1], consensus.leadingTerm(), mayHaveEntered -> {});
        await(applied, "committed no entry");
    }

    private void handOver(RaftServer server) throws IOException {
        RaftServer.Division division = server.getDivision(group);
        long nextTerm = division.getInfo().getCurrentTerm() + 1;
        var unused = server.transferLeadershipAsync(new TransferLeadershipRequest(
                ClientId.randomId(), server.getId(), group, 1, RaftPeerId.valueOf(NEXT.value()), 0));
        var vote = server.requestVote(RequestVoteRequestProto.newBuilder()
                .setServerRequest(from(NEXT))
                .setCandidateTerm(nextTerm)
                .setCandidateLastEntry(
                        division.getRaftLog().getLastEntryTermIndex().toProto())
                .build());
        if (!vote.getServerReply().getSuccess()) {
            throw new IOException("the server of the rehearsal did not vote for its successor");
        }
    }

    private RaftRpcRequestProto from(BrokerId other) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(other.value()))
                .setReplyId(ByteString.copyFromUtf8(SELF.value()))
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
                .build();
    }

    private static void await(CountDownLatch step, String otherwise) throws IOException, InterruptedException {
        if (!step.await(LIMIT.getDuration(), LIMIT.getUnit())) {
            throw new IOException("the server of the rehearsal " + otherwise + " within " + LIMIT);
        }
    }

    @Override
    public void notifyLeaderReady() {
        leads.countDown();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        applied.countDown();
        return super.applyTransaction(transaction);
    }
}
