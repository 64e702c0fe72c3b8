package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.grpc.Channel;
import io.usher.node.broker.FoundedSite.Start;
import io.usher.node.broker.config.PeerBroker;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.PoolServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three brokers return to snapshots of their disks and go on in the same term. Raft cannot notice that. */
class RolledBackMajorityTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** A split vote gives the two histories different terms, and Raft then repairs the log of the third broker. */
    private static final int ATTEMPTS = 10;

    @TempDir
    private Path folder;

    @Test
    void theThirdBrokerStopsAndDoesNotStartAgain() throws Exception {
        try (FoundedSite site = FoundedSite.withLongTimeouts(folder)) {
            List<Start> founders = site.found("b1", "b2", "b3");
            commit(founders, "common");
            stop(founders);
            List<PeerBroker> peers = site.all("b1", "b2", "b3");

            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                List<Start> first = startCopies(site, "lost" + attempt, "b1", "b2", "b3");
                long term = commit(first, "lost");
                stop(first);

                List<Start> rolledBack = startCopies(site, "kept" + attempt, "b1", "b2");
                if (commit(rolledBack, "kept") == term) {
                    Start third = site.start("b3", peers, false, "lost" + attempt + "b3");
                    assertThat(assertTimeoutPreemptively(
                                    LIMIT, () -> third.node().awaitExit()))
                            .isInstanceOf(BrokerExit.Over.class);
                    // Its API is still open, since nothing ends this process.
                    assertThatThrownBy(() -> third.call(RolledBackMajorityTest::listPools))
                            .hasMessageFindingMatch("NOT_READY|NO_PRIMARY|DEADLINE_EXCEEDED");
                    third.stop();

                    assertThat(site.start("b3", peers, false, "lost" + attempt + "b3")
                                    .refusal())
                            .contains("differs from that of [b1, b2]", "usher broker remove b3", "usher site recover");
                    commit(rolledBack, "afterwards");
                    return;
                }
                stop(rolledBack);
            }
            throw new AssertionError("the two histories never had the same term");
        }
    }

    private static ListPoolsResponse listPools(Channel api) {
        return PoolServiceGrpc.newBlockingStub(api)
                .withDeadlineAfter(2, TimeUnit.SECONDS)
                .listPools(ListPoolsRequest.getDefaultInstance());
    }

    /** Starts brokers from copies of the disks with which they were founded. */
    private List<Start> startCopies(FoundedSite site, String prefix, String... ids) throws IOException {
        List<Start> brokers = new ArrayList<>();
        for (String id : ids) {
            Path disk = folder.resolve(id);
            try (Stream<Path> files = Files.walk(disk)) {
                for (Path file : files.toList()) {
                    Files.copy(file, folder.resolve(prefix + id).resolve(disk.relativize(file)));
                }
            }
            Start broker = site.start(id, site.all("b1", "b2", "b3"), false, prefix + id);
            // One after the other, so that they do not stand for election at the same moment.
            broker.awaitStart();
            brokers.add(broker);
        }
        return brokers;
    }

    /** Commits a change through each broker, waits until all have applied them, and returns the term. */
    private static long commit(List<Start> brokers, String pool) {
        for (Start broker : brokers) {
            soon().until(() -> broker.acknowledge(pool).isPresent());
        }
        List<BrokerStatus> statuses = soon().until(
                        () -> brokers.stream().map(Start::status).toList(),
                        all -> all.stream()
                                        .map(BrokerStatus::getAppliedIndex)
                                        .distinct()
                                        .count()
                                == 1);
        return statuses.get(0).getTerm();
    }

    /** The primary last: an election among the others would leave the disks with different terms. */
    private static void stop(List<Start> brokers) throws InterruptedException {
        String primary = brokers.get(0).status().getPrimary();
        List<Start> order = new ArrayList<>(brokers);
        order.sort(Comparator.comparing(broker -> broker.id().equals(primary)));
        for (Start broker : order) {
            broker.stop();
        }
    }

    private static ConditionFactory soon() {
        return await().atMost(LIMIT).ignoreExceptions();
    }
}
