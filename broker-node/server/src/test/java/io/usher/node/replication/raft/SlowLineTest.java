package io.usher.node.replication.raft;

import static io.usher.node.replication.raft.TestSite.LIMIT;
import static io.usher.node.replication.raft.TestSite.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.SnapshotSettings;
import io.usher.node.replication.StateDigestAt;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby far away gets log that takes longer than brokers usually wait for an answer. */
class SlowLineTest {

    /** Ratis runs what is put here before it sends a request to another broker. */
    private static final String SENDING = GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST;

    private static final int ENTRIES = 60;

    /** The first one comes after half as many entries at least, and the next one after nearly as many again. */
    private static final SnapshotSettings BY_COUNT = new SnapshotSettings(ENTRIES, 64L << 20, Duration.ofDays(1), 3);

    /** The log below takes six seconds. */
    private static final int BYTES_PER_SECOND = 400_000;

    private static final int LARGE_ENTRIES = 3;

    @TempDir
    private Path folder;

    /** The indexes in each request with entries. */
    private final List<List<Long>> sent = new CopyOnWriteArrayList<>();

    @BeforeEach
    void listen() {
        CodeInjectionForTesting.put(SENDING, (local, remote, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto request && request.getEntriesCount() > 0) {
                sent.add(request.getEntriesList().stream()
                        .map(LogEntryProto::getIndex)
                        .toList());
            }
            return false;
        });
    }

    @AfterEach
    void listenNoMore() {
        CodeInjectionForTesting.remove(SENDING);
    }

    @Test
    void theLogBehindASnapshotIsSentOnceAndWhatIsNewFollowsTogether() throws IOException {
        try (TestSite site = new TestSite(folder, 1, BY_COUNT)) {
            BrokerId primary = site.awaitPrimary();
            site.prepare(primary, ENTRIES);
            Awaitility.await()
                    .until(() -> site.broker(primary).status().snapshot().isPresent());
            for (int i = 0; i < LARGE_ENTRIES; i++) {
                site.commitLarge(primary);
            }
            long lastLarge = digest(site, primary).revision();
            Peer free = TestSite.peers(1).get(0);
            try (SlowLine line = new SlowLine(free.raftAddress(), BYTES_PER_SECOND)) {
                Peer standby = site.startJoiningBroker(
                        new Peer(new BrokerId("b4"), line.address(), free.peerAddress()), free.raftAddress());
                CompletionStage<Void> added = site.broker(primary).control().addStandby(standby);
                Awaitility.await().until(() -> entriesSent().contains(lastLarge));
                long first = join(site.assign(primary, "ann", "1")).position().index();
                long second = join(site.assign(primary, "bob", "2")).position().index();

                Awaitility.await()
                        .atMost(LIMIT)
                        .until(() -> site.broker(standby.id()).status().applied() >= second);
                Awaitility.await()
                        .untilAsserted(
                                () -> assertThat(digest(site, standby.id())).isEqualTo(digest(site, primary)));
                join(added);
                assertThat(site.heard(standby.id()).resets())
                        .as("snapshots installed")
                        .hasSize(1);
                assertThat(entriesSent()).as("entries sent").doesNotHaveDuplicates();
                assertThat(sent).anySatisfy(request -> assertThat(request).contains(first, second));
            }
        }
    }

    private List<Long> entriesSent() {
        return sent.stream().flatMap(List::stream).toList();
    }

    private static StateDigestAt digest(TestSite site, BrokerId broker) {
        return join(site.broker(broker).digest(0, Deadline.after(LIMIT)));
    }
}
